package dev.keelson.acceptance.kube;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.keelson.acceptance.cluster.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** kubectl with webhooks, and a real OIDC provider that is down at first, changes its key, and goes down again. */
@Tag("api")
final class SingleSignOnIT {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String CONFIG = """
      apiVersion: apiserver.config.k8s.io/v1
      kind: AuthenticationConfiguration
      anonymous: {enabled: true, conditions: [{path: /livez}]}
      jwt:
      - issuer:
          url: <url>
          audiences: [kubernetes]
          certificateAuthority: |
      <ca>
        claimMappings:
          username: {claim: email, prefix: "sso:"}
      """;

  @TempDir
  private Path home = Path.of(".");

  private final HttpServer webhook = HttpServer.create(
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", SingleSignOnIT::review);

  SingleSignOnIT() throws IOException {
    webhook.start();
  }

  @AfterEach
  void stop() {
    webhook.stop(0);
  }

  private String kubectl(ApiProcess api, String token, String words) {
    return Command.run(Stream.concat(Stream.of("kubectl", "--kubeconfig=/dev/null", "--cache-dir=cache",
        "--server=" + api.url(), "--certificate-authority=" + api.authority(), "--token=" + token),
        Stream.of(words.split(" "))).toList(), Map.of(), home, "").output().strip();
  }

  private String whoami(ApiProcess api, String token) throws IOException {
    Files.writeString(home.resolve("me.json"),
        "{\"apiVersion\":\"authentication.k8s.io/v1\",\"kind\":\"SelfSubjectReview\"}");
    return kubectl(api, token, "create --raw /apis/authentication.k8s.io/v1/selfsubjectreviews -f me.json");
  }

  private void awaitUser(ApiProcess api, String token, String user) {
    Await.until("the token is " + user, LIMIT, api::log, () -> whoami(api, token).contains(user));
  }

  private String anonymously(ApiProcess api, String path) {
    return Command.run(List.of("curl", "-s", "-o", "/dev/null", "-w", "%{http_code}", "--cacert",
        api.authority().toString(), api.url() + path), Map.of(), home, "").output();
  }

  private Path replace(String config) throws IOException {
    return Files.move(Files.writeString(home.resolve("new"), config), home.resolve("authn.yaml"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  /** Knows the token "opaque"; allows nodes, denies pods, and fails for everything else. */
  private static void review(HttpExchange exchange) throws IOException {
    try (exchange) {
      var review = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      var status = review.contains("opaque") ? "{'authenticated': true, 'user': {'username': 'bob'}}"
          : review.contains("TokenReview") ? "{}"
          : review.contains("nodes") ? "{'allowed': true}"
          : review.contains("pods") ? "{'denied': true, 'reason': 'frozen'}" : "null";
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(("{'status': " + status + "}").replace('\'', '"').getBytes(UTF_8));
    }
  }

  private ApiProcess start(String config) throws IOException {
    var kubeconfig = Files.writeString(home.resolve("webhook.conf"), """
        clusters: [{name: c, cluster: {server: "http://127.0.0.1:%d/"}}]
        contexts: [{name: c, context: {cluster: c}}]
        current-context: c
        """.formatted(webhook.getAddress().getPort()));
    return ApiProcess.start("--authentication-config=" + replace(config), "--authorization-mode=Node,RBAC,Webhook",
        "--authentication-token-webhook-config-file=" + kubeconfig,
        "--authorization-webhook-config-file=" + kubeconfig);
  }

  private void checkWebhooks(ApiProcess api) {
    awaitUser(api, "opaque", "bob");
    assertEquals("no - frozen", kubectl(api, "opaque", "auth can-i list pods"));
    Map.of("nodes", "NodeList", "pods", "(Forbidden)", "secrets", "(InternalError)").forEach((resource, expected) -> {
      var output = kubectl(api, "opaque", "get --raw /api/v1/" + resource);
      assertTrue(output.contains(expected), output);
    });
  }

  @Test
  void a_user_logs_in_through_outages_a_new_key_and_changes_of_the_file() throws IOException {
    Tool.assumeInstalled();
    assumeTrue(Files.exists(Glewlwyd.ROOT), "glewlwyd is not unpacked; ./dev test does that");
    try (var provider = new Glewlwyd(home)) {
      var config = CONFIG.replace("<url>", provider.issuer())
          .replace("<ca>", Files.readString(provider.authority()).indent(6));
      try (var api = start(config)) {
        Await.until("the outage is logged", LIMIT, api::log, () -> api.wholeLog().contains("its tokens are rejected"));
        assertEquals(List.of("200", "401"), List.of(anonymously(api, "/livez"), anonymously(api, "/version")));
        kubectl(api, "master", "create clusterrolebinding ada --clusterrole=cluster-admin --user=sso:ada@example.com");

        var first = provider.startWithNewKey();
        Await.until("RBAC applies", LIMIT, api::log, () -> kubectl(api, first, "auth can-i list pods").equals("yes"));
        var second = provider.startWithNewKey();
        var unused = provider.login();
        awaitUser(api, second, "sso:ada@example.com");
        provider.stop();
        awaitUser(api, unused, "sso:ada@example.com");

        replace(config.replace("prefix", "prefx"));
        Await.until("the mistake is logged", LIMIT, api::log, () -> api.wholeLog().contains("did you mean prefix?"));
        awaitUser(api, second, "sso:ada@example.com");
        replace(config.replace("sso:", "staff:"));
        awaitUser(api, second, "staff:ada@example.com");
        awaitUser(api, first, "You must be logged in");

        checkWebhooks(api);
        var metrics = kubectl(api, "master", "get --raw /metrics");
        assertTrue(metrics.contains("automatic_reloads_total{status=\"failure\"} 1"), metrics);
        assertFalse(api.wholeLog().contains(second), "the log contains a token");
      }
    }
  }
}
