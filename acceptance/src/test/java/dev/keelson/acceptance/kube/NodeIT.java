package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What the API server passes on to the agents of nodes. */
@Tag("api")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class NodeIT {
  private static final String POD = "/api/v1/namespaces/default/pods/p";
  private static final int BINARY_FRAME = 0x82;
  private static final Duration LIMIT = Duration.ofMinutes(3);

  @TempDir
  private Path home = Path.of(".");

  private final ApiProcess server = ApiProcess.startForProxies();

  @AfterEach
  void removeWhatWasFurnished() {
    var curl = new Curl(server);
    curl.master("DELETE", "/api/v1/namespaces/default/pods?gracePeriodSeconds=0", "");
    curl.master("DELETE", "/api/v1/nodes/n", "");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private static void furnish(Curl curl, int port) {
    curl.master("POST", "/api/v1/nodes", """
        {"apiVersion":"v1","kind":"Node","metadata":{"name":"n"},"status":{
         "addresses":[{"type":"InternalIP","address":"127.0.0.1"}],
         "daemonEndpoints":{"kubeletEndpoint":{"Port":%d}}}}""".formatted(port));
    Curl.expect("201", "\"uid\"", curl.master("POST", "/api/v1/namespaces/default/pods", """
        {"apiVersion":"v1","kind":"Pod","metadata":{"name":"p"},
         "spec":{"nodeName":"n","containers":[{"name":"c","image":"i"},{"name":"d","image":"i"}]}}"""));
  }

  @Test
  void what_concerns_a_pods_containers_is_its_nodes_business() throws Exception {
    try (var agent = new FakeAgent(home)) {
      var curl = new Curl(server);
      furnish(curl, agent.port());
      Curl.expect("200", "one\ntwo\n", curl.master("GET", POD + "/log?container=c&tailLines=5&follow=true", ""));
      assertEquals("GET /containerLogs/default/p/c?follow=true&tailLines=5 HTTP/1.1", agent.request().getFirst());
      assertEquals("CN=kube-apiserver-kubelet-client", agent.caller());
      Curl.expect("400", "no former", curl.master("GET", POD + "/log?container=c&previous=true", ""));
      Curl.expect("400", "a container name must be specified for pod p, choose one of: [c d]",
          curl.master("GET", POD + "/log", ""));
      Curl.expect("400", "container x is not valid for pod p", curl.master("GET", POD + "/log?container=x", ""));
      Curl.expect("400", "you must specify at least 1 of stdin, stdout, stderr",
          curl.master("GET", POD + "/exec?container=c&command=sh", ""));
      Curl.expect("400", "Upgrade request required",
          curl.master("POST", POD + "/exec?container=c&command=sh&stdout=true", ""));
      Curl.expect("200", "one\ntwo\n", curl.master("GET", "/api/v1/nodes/n/proxy/stats/summary?a=b", ""));
      Curl.expect("403", "cannot get resource \\\"nodes/proxy\\\"",
          curl.as("guest", "GET", "/api/v1/nodes/n/proxy/x", ""));
      Curl.expect("200", "one\ntwo\n", curl.master("OPTIONS", "/api/v1/nodes/n/proxy/stats/summary", ""));
      Curl.expect("403", "cannot options resource", curl.as("guest", "OPTIONS", "/api/v1/nodes/n/proxy/x", ""));
      Curl.expect("200", "one\ntwo\n", curl.master("GET", "/api/v1/proxy/nodes/n/stats/summary?a=b", ""));
      Curl.expect("403", "cannot get resource \\\"nodes/proxy\\\"",
          curl.as("guest", "GET", "/api/v1/proxy/nodes/n/x", ""));
      assertEquals("one\ntwo\n", logByWebSocket());
    }
  }

  @Test
  void a_log_that_the_agent_cuts_off_is_an_error_for_the_client() throws Exception {
    try (var agent = new FakeAgent(home)) {
      var curl = new Curl(server);
      furnish(curl, agent.port());
      for (var version : List.of("--http1.1", "--http2")) {
        var printed = curl.as("master", "GET", POD + "/log?container=c&timestamps=true", "", version,
            "-w", "\nexit code %{exitcode}.");
        assertTrue(printed.matches("(?s).*exit code [1-9]\\d*\\..*"), printed);
      }
    }
  }

  private String logByWebSocket() throws Exception {
    try (var socket = TlsClient.connect(server)) {
      TlsClient.send(socket, "GET " + POD + "/log?container=c HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer master\r\n"
          + "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
          + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Protocol: binary.k8s.io\r\n\r\n");
      var head = TlsClient.head(socket);
      assertTrue(head.startsWith("HTTP/1.1 101 ") && head.contains("binary.k8s.io"), head);
      var in = socket.getInputStream();
      var log = new StringBuilder();
      // Short frames have one byte for their type, and one for their length.
      while (in.read() == BINARY_FRAME) {
        log.append(new String(in.readNBytes(in.read()), StandardCharsets.UTF_8));
      }
      return log.toString();
    }
  }

  @Test
  void kubectl_top_tells_what_the_agent_says() throws Exception {
    Tool.assumeInstalled();
    try (var agent = new FakeAgent(home)) {
      furnish(new Curl(server), agent.port());
      assertEquals("n 250m 1024Mi", top("nodes").replaceAll(" (<unknown>|\\d+%)", ""));
      assertEquals("p 123m 15Mi", top("pods"));
      assertEquals("p c 100m 10Mi\np d 23m 5Mi", top("pods", "--containers"));
      var pods = "/apis/metrics.k8s.io/v1beta1/pods?fieldSelector=";
      assertEquals("p 123m 15Mi", top("pods", "--field-selector=metadata.namespace=default,metadata.name!=q"));
      Curl.expect("200", "\"items\":[]", new Curl(server).master("GET", pods + "metadata.namespace=other", ""));
      Curl.expect("400", "is not a known field selector", new Curl(server).master("GET", pods + "spec.a=b", ""));
    }
  }

  private String top(String... what) {
    var words = new ArrayList<>(List.of("kubectl", "top", "--no-headers"));
    words.addAll(2, List.of(what));
    var environment = Map.of("KUBECONFIG", server.kubeconfig().toString(), "HOME", home.toString());
    var printed = new StringBuilder();
    // An agent that takes more than a second is not asked for half a minute, and has no figures until then.
    Await.until(words + " has figures", LIMIT, () -> printed + "\n" + server.log(), () -> {
      var answer = Command.run(words, environment, home, "");
      printed.setLength(0);
      printed.append(answer.output());
      return answer.exit() == 0;
    });
    return printed.toString().strip().replaceAll(" +", " ").replaceAll("(?m) $", "");
  }

  @Test
  void after_a_change_of_protocols_bytes_pass_both_ways() throws Exception {
    try (var strict = ApiProcess.start(); var agent = new FakeAgent(home)) {
      var curl = new Curl(strict);
      furnish(curl, agent.port());
      leadsNowhereElse(curl);
      try (var socket = TlsClient.connect(strict)) {
        TlsClient.send(socket, "POST " + POD + "/exec?command=echo&command=a%20b&container=d&stdin=true&stdout=true"
            + " HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer master\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\n"
            + "X-Stream-Protocol-Version: v5.channel.k8s.io\r\nX-Stream-Protocol-Version: v4.channel.k8s.io\r\n\r\n");
        var head = TlsClient.head(socket);
        assertTrue(head.startsWith("HTTP/1.1 101 Switching Protocols\r\n"), head);
        assertTrue(head.contains("X-Stream-Protocol-Version: v4.channel.k8s.io\r\n"), head);
        var asked = agent.request();
        assertTrue(asked.getFirst().startsWith("POST /exec/default/p/d?"), asked.toString());
        assertTrue(asked.getFirst().contains("input=1") && asked.getFirst().contains("output=1")
            && asked.getFirst().contains("command=echo&command=a+b"), asked.toString());
        assertEquals(2, asked.stream().filter(line -> line.startsWith("X-Stream-Protocol-Version")).count());
        assertTrue(asked.stream().noneMatch(line -> line.contains("Bearer")), "the user's secret stays here");
        for (var piece : new String[] {"hello", "again", "x".repeat(200_000)}) {
          TlsClient.send(socket, piece);
          var back = socket.getInputStream().readNBytes(piece.length());
          assertEquals(piece.toUpperCase(Locale.ROOT), new String(back, StandardCharsets.UTF_8));
        }
      }
    }
  }

  /** What listens on the server's machine alone is not for those who may use proxies, nor is the server itself. */
  private static void leadsNowhereElse(Curl curl) {
    Curl.expect("400", "address not allowed", curl.master("GET", "/api/v1/nodes/n/proxy/stats/summary", ""));
    Curl.expect("503", "no endpoints available for service \\\"kubernetes\\\"",
        curl.master("GET", "/api/v1/namespaces/default/services/https:kubernetes:https/proxy/api", ""));
  }

  /** Pods tell their addresses themselves. Not even {@code --proxy-to-loopback} leads to this server and its store. */
  @Test
  void a_pod_that_claims_the_servers_address_gets_nobody_there() {
    var curl = new Curl(server);
    furnish(curl, 1);
    Curl.expect("200", "\"podIP\":\"127.0.0.1\"", curl.as("master", "PATCH", POD + "/status",
        "{\"status\":{\"podIP\":\"127.0.0.1\",\"podIPs\":[{\"ip\":\"127.0.0.1\"}]}}",
        "-H", "Content-Type: application/merge-patch+json"));
    int store = URI.create(server.storeUrl()).getPort();
    Curl.expect("400", "address not allowed", curl.master("GET", POD + ":" + store + "/proxy/v2/keys", ""));
    Curl.expect("400", "address not allowed", curl.master("GET",
        "/api/v1/namespaces/default/pods/https:p:" + server.port() + "/proxy/api", ""));
  }

  @Test
  void a_node_that_does_not_answer_is_told_as_upstream_does() {
    var curl = new Curl(server);
    furnish(curl, 1);
    var refused = "dial tcp 127.0.0.1:1: connect: connection refused";
    Curl.expect("500", "Get \\\"https://127.0.0.1:1/containerLogs/default/p/c\\\": " + refused,
        curl.master("GET", POD + "/log?container=c", ""));
    Curl.expect("500", "error dialing backend: " + refused, curl.as("master", "GET",
        POD + "/exec?container=c&command=sh&stdout=1", "", "-H", "Connection: Upgrade", "-H", "Upgrade: websocket",
        "--http1.1"));
    Curl.expect("503", "error trying to reach service: " + refused,
        curl.master("GET", "/api/v1/nodes/n/proxy/healthz", ""));
    curl.master("POST", "/api/v1/namespaces/default/pods", "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":"
        + "{\"name\":\"q\"},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"i\"}]}}");
    Curl.expect("200", "", curl.master("GET", "/api/v1/namespaces/default/pods/q/log", ""));
    Curl.expect("400", "pod q does not have a host assigned", curl.master("GET",
        "/api/v1/namespaces/default/pods/q/exec?command=sh&stdout=1", ""));
  }
}
