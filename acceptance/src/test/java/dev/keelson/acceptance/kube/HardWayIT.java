package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A control plane as guides for Kubernetes 1.4 set it up by hand: static tokens, ABAC, and the flags of that time. */
@Tag("api")
final class HardWayIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";

  @TempDir
  private Path home = Path.of(".");

  private final String api = "https://127.0.0.1:" + Ports.free();
  private final List<ServerProcess> started = new ArrayList<>();

  @AfterEach
  void stop() {
    started.reversed().forEach(ServerProcess::kill);
  }

  private void writeFiles() throws IOException {
    TestAuthority.create(home, "ca").sign("kubernetes", "/CN=kubernetes", "subjectAltName=IP:127.0.0.1");
    Files.writeString(home.resolve("token.csv"), "admin-token,admin,1\nkubelet-token,kubelet,2\n");
    var subjects = Stream.of("\"user\": \"admin\"", "\"user\": \"kubelet\"", "\"group\": \"system:serviceaccounts\"");
    Files.write(home.resolve("policy.jsonl"), subjects.map(who -> """
        {"apiVersion": "abac.authorization.kubernetes.io/v1beta1", "kind": "Policy", "spec": {%s, \
        "namespace": "*", "resource": "*", "apiGroup": "*", "nonResourcePath": "*"}}""".formatted(who)).toList());
    kubeconfig("admin", "https://127.0.0.1:" + Ports.free()); // only --master leads to the server
    kubeconfig("kubelet", api);
  }

  private void kubeconfig(String user, String server) throws IOException {
    Files.writeString(home.resolve(user + ".conf"), """
        clusters: [{name: c, cluster: {server: "%s", certificate-authority: ca.crt}}]
        users: [{name: u, user: {token: %s-token}}]
        contexts: [{name: x, context: {cluster: c, user: u}}]
        current-context: x
        """.formatted(server, user));
  }

  private static Path inLab(String program) {
    return Program.keelson().resolveSibling("../lib/lab/bin/" + program).normalize();
  }

  private ServerProcess start(Path program, String arguments) {
    var words = Stream.concat(Stream.of(program.toString()), Stream.of(arguments.strip().split("\\s+"))).toList();
    var process = ServerProcess.start(words, Map.of("KEELSON_HEAP", "448m"), home);
    started.add(process);
    return process;
  }

  @Test
  void the_command_lines_of_old_guides_start_a_cluster() throws IOException {
    writeFiles();
    var storeUrl = "http://127.0.0.1:" + Ports.free();
    var store = start(Program.ours().executable(), """
        --data-dir=etcd --listen-client-urls=%1$s --advertise-client-urls=%1$s --listen-peer-urls=%2$s
        --initial-advertise-peer-urls=%2$s --initial-cluster=default=%2$s
        """.formatted(storeUrl, "http://127.0.0.1:" + Ports.free()));
    assertTrue(store.awaitReady(LIMIT), store::tail);
    var server = start(inLab("kube-apiserver"), """
        --admission-control=NamespaceLifecycle,LimitRanger,SecurityContextDeny,ServiceAccount,ResourceQuota
        --advertise-address=127.0.0.1 --allow-privileged=true --apiserver-count=3 --authorization-mode=ABAC
        --authorization-policy-file=policy.jsonl --bind-address=127.0.0.1 --enable-swagger-ui=true --etcd-servers=%s
        --insecure-bind-address=0.0.0.0 --secure-port=%s --service-account-key-file=kubernetes.key
        --service-cluster-ip-range=10.32.0.0/24 --tls-cert-file=kubernetes.crt --tls-private-key-file=kubernetes.key
        --token-auth-file=token.csv --v=2
        """.formatted(storeUrl, api.replaceFirst(".*:", "")));
    assertTrue(server.awaitReady(LIMIT), server::tail);
    assertTrue(server.log().contains("SecurityContextDeny no longer exists"), server::tail);

    var client = " --leader-elect=true --master=" + api + " --kubeconfig=admin.conf --v=2 --secure-port=";
    start(inLab("kube-controller-manager"), "--allocate-node-cidrs=true --cluster-cidr=10.200.0.0/16"
        + " --root-ca-file=ca.crt --service-account-private-key-file=kubernetes.key" + client + Ports.free());
    start(inLab("kube-scheduler"), client + Ports.free());
    try (var _ = HollowProcess.start(home.resolve("kubelet.conf"), 1)) {
      ask(DEPLOYMENTS, "-H", "Content-Type: application/json", "-d", """
          {"metadata": {"name": "web"}, "spec": {"replicas": 2, "selector": {"matchLabels": {"app": "web"}},
           "template": {"metadata": {"labels": {"app": "web"}},
            "spec": {"containers": [{"name": "c", "image": "nginx"}]}}}}""");
      Await.until("the Deployment is ready", LIMIT,
          () -> String.join("\n", started.stream().map(ServerProcess::tail).toList()),
          () -> ask(DEPLOYMENTS + "/web").contains("\"readyReplicas\":2"));
    }
  }

  private String ask(String path, String... more) {
    var words = Stream.of("curl", "-sS", "-A", "test", "--cacert", "ca.crt", "-H", "Authorization: Bearer admin-token",
        api + path);
    return Command.run(Stream.concat(words, Stream.of(more)).toList(), Map.of(), home, "").output();
  }
}
