package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Program;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What is stored as a secret, and what somebody proves himself with, right or wrong, is found in no log, event, metric,
 * error or command line of the server.
 */
@Tag("api")
final class SecretsIT {
  private static final String SECRETS = "/api/v1/namespaces/default/secrets";
  private static final String ACCOUNTS = "/api/v1/namespaces/default/serviceaccounts";

  /** Each is sent to one place only, so that a failure names the leak. */
  private final Set<String> marks = new LinkedHashSet<>();
  /** What was answered to those who said too much. */
  private final List<String> output = new ArrayList<>();

  private String mark(String place) {
    var mark = "sesame4711" + place;
    marks.add(mark);
    return mark;
  }

  private static String object(String kind, String name, String more) {
    return "{\"apiVersion\":\"v1\",\"kind\":\"" + kind + "\",\"metadata\":{\"name\":\"" + name + "\"}" + more + "}";
  }

  @Test
  void are_repeated_to_nobody() throws Exception {
    try (var server = ApiProcess.startWhole()) {
      var curl = new Curl(server);
      objects(curl);
      tokens(curl);
      passwords(server);
      output.add(curl.master("GET", "/metrics", ""));
      output.add(store(server, "/metrics"));
      output.add(curl.master("GET", "/api/v1/events", ""));
      output.add(curl.master("GET", "/apis/events.k8s.io/v1/events", ""));
      var own = ProcessHandle.of(server.pid()).orElseThrow();
      Stream.concat(Stream.of(own), own.descendants())
          .forEach(process -> output.add(process.info().commandLine().orElse("")));
      output.add(server.wholeLog());
      assertTrue(server.wholeLog().contains("ready to serve"), "the log is looked at");
      for (var mark : marks) {
        var encoded = Base64.getEncoder().withoutPadding().encodeToString(mark.getBytes(StandardCharsets.UTF_8));
        for (var text : output) {
          assertTrue(!text.contains(mark) && !text.contains(encoded), () -> mark + " is in\n" + text);
        }
      }
    }
  }

  /** The agent runs for long after it has joined. */
  @Test
  void a_nodes_token_is_in_no_list_of_processes(@TempDir Path java) throws Exception {
    Files.writeString(java.resolve("release"), "JAVA_VERSION=\"25\"\n");
    var program = Files.createDirectory(java.resolve("bin")).resolve("java");
    Files.writeString(program, "#!/bin/sh\nprintf '%s\\n' \"$@\" | sed '1,/dist.Main/d'; echo \"$KEELSON_JOIN\"\n");
    assertTrue(program.toFile().setExecutable(true));
    var token = "abcdef.0123456789abcdef@https://10.0.0.1:6443";
    for (var join : List.of(List.of("--join=" + token), List.of("--join", token))) {
      var words = new ArrayList<>(List.of(Program.keelson().toString(), "agent", "--node-name=a b"));
      words.addAll(join);
      words.add("--port=1");
      assertEquals("agent\n--node-name=a b\n--port=1\n" + token + "\n",
          Command.run(words, Map.of("KEELSON_JAVA_HOME", java.toString()), java, "").output());
    }
    assertEquals("agent\n--join\n--port=1\n\n", Command.run(List.of(Program.keelson().toString(), "agent", "--join",
        "--port=1"), Map.of("KEELSON_JAVA_HOME", java.toString()), java, "").output());
  }

  private void objects(Curl curl) {
    var data = ",\"immutable\":true,\"stringData\":{\"a\":\"" + mark("object") + "\"}";
    Curl.expect("201", "\"uid\"", curl.master("POST", SECRETS, object("Secret", "s", data)));
    output.add(curl.master("POST", SECRETS, object("Secret", "t", ",\"data\":{\"a\":\"" + mark("nobase64!") + "\"}")));
    output.add(curl.as("master", "PATCH", SECRETS + "/s", "{\"stringData\":{\"a\":\"" + mark("change") + "\"}}",
        "-H", "Content-Type: application/merge-patch+json"));
    output.add(curl.as("guest", "POST", SECRETS, object("Secret", "u", ",\"stringData\":{\"a\":\"" + mark("refused")
        + "\"}"), "-H", "Content-Type: application/json"));
  }

  private void tokens(Curl curl) {
    output.add(curl.as(mark("bearer"), "GET", SECRETS, ""));
    output.add(
        curl.as("", "GET", "/api/v1/namespaces/default/pods/p/exec?command=x", "", "-H", "Sec-WebSocket-Protocol:"
        + " base64url.bearer.authorization.k8s.io." + Base64.getUrlEncoder().withoutPadding()
        .encodeToString(mark("socket").getBytes(StandardCharsets.UTF_8)) + ", v4.channel.k8s.io"));
    var bootstrap = mark("boot00");
    Curl.expect("201", "\"uid\"", curl.master("POST", "/api/v1/namespaces/kube-system/secrets",
        object("Secret", "bootstrap-token-abcdef", ",\"type\":\"bootstrap.kubernetes.io/token\",\"stringData\":{"
            + "\"token-id\":\"abcdef\",\"token-secret\":\"" + bootstrap + "\",\"usage-bootstrap-authentication\":"
            + "\"true\",\"usage-bootstrap-signing\":\"true\"}")));
    var known = curl.as("abcdef." + bootstrap, "GET", SECRETS, "");
    Curl.expect("403", "system:bootstrap:abcdef", known);
    output.add(known);
    Curl.expect("201", "\"uid\"", curl.master("POST", ACCOUNTS, object("ServiceAccount", "robot", "")));
    var token = curl.master("POST", ACCOUNTS + "/robot/token", "{\"apiVersion\":\"authentication.k8s.io/v1\",\"kind\":"
        + "\"TokenRequest\",\"spec\":{}}").replaceFirst("(?s).*\"token\":\"([^\"]+)\".*", "$1");
    marks.add(token);
    var robot = curl.as(token, "GET", SECRETS, "");
    Curl.expect("403", "system:serviceaccount:default:robot", robot);
    output.add(robot);
  }

  /** Of users of the store, right and wrong ones. */
  private void passwords(ApiProcess server) {
    var right = mark("password");
    output.add(store(server, "/v3/auth/user/add", "-d", "{\"name\":\"ann\",\"password\":\"" + right + "\"}"));
    output.add(store(server, "/v3/auth/authenticate", "-d", "{\"name\":\"ann\",\"password\":\"" + right + "\"}"));
    output.add(
        store(server, "/v3/auth/user/changepw", "-d", "{\"name\":\"bob\",\"password\":\"" + mark("new") + "\"}"));
    output.add(store(server, "/v2/members", "-u", "root:" + mark("basic")));
    output.add(store(server, "/v3/kv/range", "-H", "Authorization: " + mark("token"), "-d", "{\"key\":\"YQ==\"}"));
    output.add(store(server, "/v2/keys/a?ttl=x&value=" + mark("value"), "-X", "PUT"));
  }

  private static String store(ApiProcess server, String path, String... more) {
    var words = new ArrayList<>(List.of("curl", "-sS", "--max-time", "300", server.storeUrl() + path));
    words.addAll(List.of(more));
    return Command.run(words, Map.of(), Path.of("."), "").output();
  }
}
