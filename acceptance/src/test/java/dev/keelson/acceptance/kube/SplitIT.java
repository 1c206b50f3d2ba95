package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** API server, controllers and scheduler in processes of their own, each with what it needs of the keys. */
@Tag("api")
final class SplitIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
  private static final String SECRETS = "/api/v1/namespaces/default/secrets";
  private static final String REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests";

  @Test
  void each_program_does_its_part_as_its_own_user() {
    try (var server = ApiProcess.start()) {
      var keys = server.authority().resolveSibling("");
      int port = Ports.free();
      var controllers = start(keys, "controllers", "controller-manager.conf", port,
          "--cluster-signing-cert-file=" + keys.resolve("ca.crt"),
          "--cluster-signing-key-file=" + keys.resolve("ca.key"),
          "--service-account-private-key-file=" + keys.resolve("sa.key"));
      var scheduler = start(keys, "scheduler", "scheduler.conf", Ports.free());
      try (var nodes = HollowProcess.start(server.kubeconfig(), 1)) {
        var curl = new Curl(server);
        Curl.expect("201", "", curl.master("POST", DEPLOYMENTS, """
            {"metadata": {"name": "web"}, "spec": {"replicas": 2, "selector": {"matchLabels": {"app": "web"}},
             "template": {"metadata": {"labels": {"app": "web"}},
              "spec": {"containers": [{"name": "c", "image": "nginx"}]}}}}"""));
        Curl.expect("201", "", curl.master("POST", SECRETS, """
            {"metadata": {"name": "token", "annotations": {"kubernetes.io/service-account.name": "default"}},
             "type": "kubernetes.io/service-account-token"}"""));
        request(curl);
        await(curl, DEPLOYMENTS + "/web", "\"readyReplicas\":2",
            () -> controllers.tail() + "\n" + scheduler.tail() + "\n" + nodes.log());
        await(curl, SECRETS + "/token", "\"token\":\"", controllers::tail);
        await(curl, REQUESTS + "/ann", "\"certificate\":\"", controllers::tail);
        // It is there only when the controller has acted in its own name.
        Curl.expect("200", "", curl.master(
            "GET", "/api/v1/namespaces/kube-system/serviceaccounts/deployment-controller", ""));
        checkMonitor(port);
      } finally {
        List.of(controllers, scheduler).forEach(ServerProcess::kill);
      }
    }
  }

  private static ServerProcess start(Path keys, String program, String kubeconfig, int port, String... more) {
    var words = new ArrayList<>(List.of(Program.keelson().toString(), program,
        "--kubeconfig=" + keys.resolve(kubeconfig), "--secure-port=" + port));
    words.addAll(List.of(more));
    return ServerProcess.start(words, Map.of(), Path.of("").toAbsolutePath());
  }

  private static void request(Curl curl) {
    var pem = Command.run(List.of("openssl", "req", "-new", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
        "-nodes", "-keyout", "/dev/null", "-subj", "/CN=ann"), Map.of(), Path.of("."), "").output();
    var request = """
        {"metadata": {"name": "ann"}, "spec": {"signerName": "kubernetes.io/kube-apiserver-client",
         "usages": ["client auth"], "request": "%s"}%s}""";
    var text = Base64.getEncoder().encodeToString(
        pem.substring(pem.indexOf("-----BEGIN")).getBytes(StandardCharsets.US_ASCII));
    Curl.expect("201", "", curl.master("POST", REQUESTS, request.formatted(text, "")));
    Curl.expect("200", "", curl.master("PUT", REQUESTS + "/ann/approval", request.formatted(text,
        ", \"status\": {\"conditions\": [{\"type\": \"Approved\", \"status\": \"True\", \"reason\": \"Test\"}]}")));
  }

  private static void await(Curl curl, String path, String part, Supplier<String> evidence) {
    Await.until(path + " has " + part, LIMIT, () -> curl.master("GET", path, "") + "\n" + evidence.get(),
        () -> curl.master("GET", path, "").contains(part));
  }

  /** The API server says that this token is an administrator's. */
  private static void checkMonitor(int port) {
    var url = "https://127.0.0.1:" + port;
    assertEquals("ok", ask(url + "/healthz"));
    assertTrue(ask(url + "/metrics").contains(
        "forbidden: User \\\"system:anonymous\\\" cannot get path \\\"/metrics\\\""));
    assertTrue(ask(url + "/configz", "-H", "Authorization: Bearer master")
        .startsWith("{\"kubecontrollermanager.config.k8s.io\":{\"Generic\":"));
    assertTrue(ask(url + "/metrics", "-H", "Authorization: Bearer master")
        .contains("workqueue_adds_total{name=\"deployment\"}"));
  }

  private static String ask(String url, String... more) {
    var words = new ArrayList<>(List.of("curl", "-sSk", url));
    words.addAll(List.of(more));
    return Command.run(words, Map.of(), Path.of("."), "").output();
  }
}
