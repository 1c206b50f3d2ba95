package dev.keelson.api.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.auth.Reservation;
import dev.keelson.serving.lifecycle.Closer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member has missed that authentication was enabled, and gets requests before it has a leader. */
final class LateMemberTest {
  private final Closer parts = new Closer();
  private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<String> reserved = new ArrayList<>();
  private ThreeMembers members;

  @TempDir Path home;

  @AfterEach
  void stop() {
    http.shutdownNow();
    parts.close();
  }

  @BeforeEach
  void choosePorts() throws Exception {
    members = ThreeMembers.onFreePorts(home, "127.0.49");
  }

  @Test
  void it_attaches_no_key_to_a_reserved_lease_that_it_has_missed() throws Exception {
    reserved.add("k");
    try (var first = start(0); var _ = start(1)) {
      first.ready().get();
      assertEquals(200, send(first, "POST /v3/lease/grant {'ID':1,'TTL':3600}").get().statusCode());
      assertEquals(200, send(first, "POST /v3/kv/put {'key':'aw==','lease':1}").get().statusCode());
    }
    var put = send(start(2), "POST /v3/kv/put {'key':'eA==','lease':1}");
    start(0);
    start(1);
    var response = text(put);
    assertTrue(response.contains("\"code\""), response);
  }

  @ParameterizedTest(name = "has run before: {0}")
  @ValueSource(booleans = {false, true})
  void it_serves_nothing_new_without_a_user(boolean hasRun) throws Exception {
    try (var first = start(0); var _ = start(1)) {
      first.ready().get();
      if (hasRun) {
        try (var third = start(2)) {
          third.ready().get();
        }
      }
      for (var step : List.of("POST /v3/kv/put {'key':'aw==','value':'c2VjcmV0'}",
          "PUT /v2/auth/users/root {'user':'root','password':'pw'}", "PUT /v2/auth/roles/guest {'role':'guest'}",
          "PUT /v2/keys/k?value=c2VjcmV0 ", "PUT /v2/auth/enable ",
          "POST /v3/auth/user/add {'name':'root','password':'pw'}", "POST /v3/auth/role/add {'name':'root'}",
          "POST /v3/auth/user/grant {'user':'root','role':'root'}", "POST /v3/auth/enable {}")) {
        assertEquals(2, send(first, step).get().statusCode() / 100, step);
      }
    }
    var late = start(2);
    var requests = new ArrayList<>(List.of("POST /v3/kv/put {'key':'eA=='}", "POST /v3/kv/range {'key':'aw=='}",
        "POST /v3/lease/grant {'TTL':60}", "PUT /v2/keys/x?value=1 ", "GET /v2/keys/k?quorum=true ",
        "PUT /v2/auth/roles/x {'role':'x'}"));
    if (!hasRun) {
      requests.addAll(List.of("POST /v3/kv/range {'key':'aw==','serializable':true}", "GET /v2/keys/k "));
    }
    var responses = requests.stream().map(request -> send(late, request)).toList();
    var watch = send(late, "POST /v3/watch {'create_request':{'key':'eg=='}}");
    var v2Watch = send(late, "GET /v2/keys/z?wait=true ");
    var first = start(0);
    start(1);
    for (int i = 0; i < requests.size(); i++) {
      assertRefused(text(responses.get(i)), requests.get(i));
    }
    first.ready().get();
    CompletableFuture.allOf(watch, v2Watch).get();
    var token = text(send(first, "POST /v3/auth/authenticate {'name':'root','password':'pw'}"))
        .replaceFirst(".*\"token\":\"([^\"]*)\".*", "$1");
    assertEquals(200, send(first, "POST /v3/kv/put {'key':'eg=='}", token).get().statusCode());
    assertEquals(201, send(first, "PUT /v2/keys/z?value=1 ", "Basic cm9vdDpwdw==").get().statusCode());
    assertRefused(watch.get().body().filter(line -> !line.endsWith("\"created\":true}}")).findFirst().orElse(""),
        "watch");
    assertFalse(text(v2Watch).contains("\"node\""));
  }

  /** On a slow machine, a request may time out before the election. */
  private static void assertRefused(String response, String request) {
    assertTrue(response.matches(".*(user name is empty|Insufficient credentials|was behind|no leader|timed out"
        + "|not stopped cleanly).*"), request + ": " + response);
  }

  private RunningMember start(int index) throws Exception {
    return parts.add(RunningMember.start(members.settings(index, "--bcrypt-cost=4"),
        new Reservation(List.copyOf(reserved), _ -> index != 2, false, () -> false), (_, _) -> { }));
  }

  private CompletableFuture<HttpResponse<Stream<String>>> send(RunningMember to, String line, String... credentials) {
    var words = line.split(" ", 3);
    var url = URI.create("http://127.0.0.1:" + to.clientAddresses().getFirst().getPort() + words[1]);
    var request = HttpRequest.newBuilder(url).method(words[0], BodyPublishers.ofString(words[2].replace('\'', '"')));
    Stream.of(credentials).forEach(each -> request.header("Authorization", each));
    return http.sendAsync(request.build(), BodyHandlers.ofLines());
  }

  private static String text(CompletableFuture<HttpResponse<Stream<String>>> response) throws Exception {
    return response.get().body().collect(Collectors.joining());
  }
}
