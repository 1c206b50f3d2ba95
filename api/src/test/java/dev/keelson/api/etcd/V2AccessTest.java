package dev.keelson.api.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.keelson.api.etcd.config.Settings;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may do what below {@code /v2} when one API has its users enabled, or both: their passwords tell them apart. */
class V2AccessTest {
  private static final String ROOT2 = "root:v2";
  private static final String ROOT3 = "root:v3";

  /** Vera may read and write below {@code /v/}; Ann is a user of the v3 API without rights. */
  private static final List<String> CALLERS = List.of("-", "vera:v2", ROOT2, "ann:v3", ROOT3);

  private static final Closer PARTS = new Closer();
  private static final HttpClient HTTP = PARTS.add(HttpClient.newHttpClient());

  private static String url = "";
  private static boolean v2;
  private static boolean v3;

  @BeforeAll
  static void start(@TempDir Path path) throws Exception {
    var request = Settings.read(List.of("--data-dir=" + path, "--listen-client-urls=http://127.0.0.1:0",
        "--advertise-client-urls=http://127.0.0.1:2379", "--listen-peer-urls=http://127.0.0.1:0",
        "--heartbeat-interval=1000", "--election-timeout=10000", "--bcrypt-cost=4"), Map.of());
    var member = PARTS.add(RunningMember.start(
        assertInstanceOf(Settings.Request.Start.class, request).settings(), (_, _) -> { }));
    member.ready().get(60, TimeUnit.SECONDS);
    url = "http://127.0.0.1:" + member.clientAddresses().getFirst().getPort();
    for (var step : List.of(
        "PUT /v2/auth/users/root {\"user\":\"root\",\"password\":\"v2\"}",
        "PUT /v2/auth/users/vera {\"user\":\"vera\",\"password\":\"v2\",\"roles\":[\"v\"]}",
        "PUT /v2/auth/roles/v {\"role\":\"v\",\"permissions\":{\"kv\":{\"read\":[\"/v/*\"],\"write\":[\"/v/*\"]}}}",
        "POST /v3/auth/user/add {\"name\":\"root\",\"password\":\"v3\"}",
        "POST /v3/auth/user/add {\"name\":\"ann\",\"password\":\"v3\"}",
        "POST /v3/auth/role/add {\"name\":\"root\"}",
        "POST /v3/auth/user/grant {\"user\":\"root\",\"role\":\"root\"}")) {
      assertEquals(2, ask(step, "-") / 100, step);
    }
  }

  @AfterAll
  static void stop() {
    PARTS.close();
  }

  private static int ask(String line, String caller) throws IOException, InterruptedException {
    var words = line.split(" ", 3);
    var request = HttpRequest.newBuilder(URI.create(url + words[1]))
        .method(words[0], BodyPublishers.ofString(words.length > 2 ? words[2] : ""));
    if (!caller.equals("-")) {
      request.header("Authorization", caller.contains(":") ? "Basic "
          + Base64.getEncoder().encodeToString(caller.getBytes(StandardCharsets.UTF_8)) : caller);
    }
    return HTTP.send(request.build(), BodyHandlers.ofString()).statusCode();
  }

  private static void enable(boolean wantedV2, boolean wantedV3) throws Exception {
    if (v2 != wantedV2) {
      v2 = wantedV2;
      assertEquals(200, ask((wantedV2 ? "PUT" : "DELETE") + " /v2/auth/enable", wantedV2 ? ROOT3 : ROOT2));
    }
    if (v3 != wantedV3) {
      v3 = wantedV3;
      assertEquals(200, ask("POST /v3/auth/" + (wantedV3 ? "enable" : "disable") + " {}", wantedV3 ? "-" : token()));
    }
  }

  private static String token() throws Exception {
    var request = HttpRequest.newBuilder(URI.create(url + "/v3/auth/authenticate"))
        .POST(BodyPublishers.ofString("{\"name\":\"root\",\"password\":\"v3\"}")).build();
    return HTTP.send(request, BodyHandlers.ofString()).body().replaceFirst(".*\"token\":\"([^\"]*)\".*", "$1");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      none  | PUT /v2/keys/a?value=1     | - vera:v2 root:v2 ann:v3 root:v3
      none  | DELETE /v2/members/1       | - vera:v2 root:v2 ann:v3 root:v3
      none  | GET /v2/auth/users         | - vera:v2 root:v2 ann:v3 root:v3
      v2    | GET /v2/keys/a             | - root:v2
      v2    | PUT /v2/keys/a?value=1     | - root:v2
      v2    | PUT /v2/keys/v/a?value=1   | - vera:v2 root:v2
      v2    | GET /v2/members            | - vera:v2 root:v2 ann:v3 root:v3
      v2    | GET /v2/machines           | - vera:v2 root:v2 ann:v3 root:v3
      v2    | DELETE /v2/members/1       | root:v2
      v2    | GET /v2/auth/enable        | - vera:v2 root:v2 ann:v3 root:v3
      v2    | GET /v2/auth/users         | root:v2
      v2    | DELETE /v2/auth/roles/none | root:v2
      v2 v3 | GET /v2/keys/a             | - root:v2
      v2 v3 | PUT /v2/keys/a?value=1     | - root:v2
      v2 v3 | PUT /v2/keys/v/a?value=1   | - vera:v2 root:v2
      v2 v3 | GET /v2/members            | - vera:v2 root:v2 ann:v3 root:v3
      v2 v3 | GET /v2/machines           | - vera:v2 root:v2 ann:v3 root:v3
      v2 v3 | DELETE /v2/members/1       | root:v3
      v2 v3 | GET /v2/auth/users         | root:v2
      v2 v3 | DELETE /v2/auth/roles/none | root:v2
      v3    | GET /v2/keys/a             | - vera:v2 root:v2 ann:v3 root:v3
      v3    | PUT /v2/keys/v/a?value=1   | - vera:v2 root:v2 ann:v3 root:v3
      v3    | GET /v2/members            | - vera:v2 root:v2 ann:v3 root:v3
      v3    | GET /v2/machines           | - vera:v2 root:v2 ann:v3 root:v3
      v3    | DELETE /v2/members/1       | root:v3
      v3    | GET /v2/auth/enable        | - vera:v2 root:v2 ann:v3 root:v3
      v3    | GET /v2/auth/users         | root:v3
      v3    | GET /v2/auth/roles/root    | root:v3
      v3    | DELETE /v2/auth/roles/none | root:v3
      """)
  void the_v3_root_protects_members_but_not_keys(String enabled, String request, String allowed) throws Exception {
    enable(enabled.contains("v2"), enabled.contains("v3"));
    var past = new StringJoiner(" ");
    for (var caller : CALLERS) {
      if (ask(request, caller) != 401) {
        past.add(caller);
      }
    }
    assertEquals(allowed, past.toString());
  }
}
