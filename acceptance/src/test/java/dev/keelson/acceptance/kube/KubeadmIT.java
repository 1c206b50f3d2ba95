package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The control plane with the command lines that kubeadm 1.32 writes into its manifests; only ports are others. */
@Tag("api")
final class KubeadmIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";

  @TempDir
  private Path pki = Path.of(".");

  private final int store = Ports.free();
  private final int peer = Ports.free();
  private final int api = Ports.free();
  private final List<ServerProcess> started = new ArrayList<>();

  @AfterEach
  void stop() {
    started.reversed().forEach(ServerProcess::kill);
  }

  /** What {@code kubeadm init} makes first. */
  private void makeKeys() throws IOException {
    var authority = TestAuthority.create(pki, "ca");
    var proxies = TestAuthority.create(pki, "front-proxy-ca");
    var etcd = TestAuthority.create(pki, "etcd-ca");
    authority.sign("apiserver", "/CN=kube-apiserver",
        "subjectAltName=DNS:kubernetes.default.svc,IP:10.96.0.1,IP:127.0.0.1\nextendedKeyUsage=serverAuth");
    authority.sign("apiserver-kubelet-client", "/CN=kube-apiserver-kubelet-client", "extendedKeyUsage=clientAuth");
    proxies.sign("front-proxy-client", "/CN=front-proxy-client", "extendedKeyUsage=clientAuth");
    etcd.sign("etcd-server", "/CN=host", "subjectAltName=IP:127.0.0.1\nextendedKeyUsage=serverAuth,clientAuth");
    etcd.sign("apiserver-etcd-client", "/CN=kube-apiserver-etcd-client", "extendedKeyUsage=clientAuth");
    var made = Command.run(List.of("bash", "-c", "openssl genrsa -out sa.key 2048 && openssl rsa -in sa.key -pubout"
        + " -out sa.pub"), Map.of(), pki, "");
    assertEquals(0, made.exit(), made.output());
    kubeconfig(authority, "admin", "/O=system:masters/CN=kubernetes-admin");
    kubeconfig(authority, "controller-manager", "/CN=system:kube-controller-manager");
    kubeconfig(authority, "scheduler", "/CN=system:kube-scheduler");
  }

  private void kubeconfig(TestAuthority authority, String name, String subject) throws IOException {
    var user = authority.sign(name, subject, "extendedKeyUsage=clientAuth");
    Files.writeString(pki.resolve(name + ".conf"), """
        apiVersion: v1
        kind: Config
        clusters:
        - {name: kubernetes, cluster: {server: "https://127.0.0.1:%d", certificate-authority-data: %s}}
        users:
        - {name: u, user: {client-certificate-data: %s, client-key-data: %s}}
        contexts:
        - {name: c, context: {cluster: kubernetes, user: u}}
        current-context: c
        """.formatted(api, data(authority.identity().certificate()), data(user.certificate()), data(user.key())));
  }

  private static String data(Path file) throws IOException {
    return Base64.getEncoder().encodeToString(Files.readAllBytes(file));
  }

  /** Of a manifest's lines; PKI stands for /etc/kubernetes/pki. */
  private ServerProcess start(Path program, String command, String manifest, String... more) {
    var words = new ArrayList<>(List.of(program.toString()));
    if (!command.isEmpty()) {
      words.add(command);
    }
    words.addAll(manifest.replace("PKI", pki.toString()).lines().toList());
    words.addAll(List.of(more));
    var process = ServerProcess.start(words, Map.of("KEELSON_HEAP", "448m"), pki);
    started.add(process);
    return process;
  }

  private void startStore() {
    var process = start(Program.ours().executable(), "", """
        --advertise-client-urls=https://127.0.0.1:STORE
        --cert-file=PKI/etcd-server.crt
        --client-cert-auth=true
        --data-dir=PKI/etcd
        --initial-advertise-peer-urls=https://127.0.0.1:PEER
        --initial-cluster=host=https://127.0.0.1:PEER
        --key-file=PKI/etcd-server.key
        --listen-client-urls=https://127.0.0.1:STORE
        --listen-peer-urls=https://127.0.0.1:PEER
        --name=host
        --peer-cert-file=PKI/etcd-server.crt
        --peer-client-cert-auth=true
        --peer-key-file=PKI/etcd-server.key
        --peer-trusted-ca-file=PKI/etcd-ca.crt
        --snapshot-count=10000
        --trusted-ca-file=PKI/etcd-ca.crt
        """.replace("STORE", "" + store).replace("PEER", "" + peer));
    assertTrue(process.awaitReady(LIMIT), process::tail);
  }

  private void startApi() {
    var process = start(Program.keelson(), "apiserver", """
        --advertise-address=10.0.0.1
        --allow-privileged=true
        --authorization-mode=Node,RBAC
        --client-ca-file=PKI/ca.crt
        --enable-admission-plugins=NodeRestriction
        --enable-bootstrap-token-auth=true
        --etcd-cafile=PKI/etcd-ca.crt
        --etcd-certfile=PKI/apiserver-etcd-client.crt
        --etcd-keyfile=PKI/apiserver-etcd-client.key
        --etcd-servers=https://127.0.0.1:STORE
        --kubelet-client-certificate=PKI/apiserver-kubelet-client.crt
        --kubelet-client-key=PKI/apiserver-kubelet-client.key
        --kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname
        --proxy-client-cert-file=PKI/front-proxy-client.crt
        --proxy-client-key-file=PKI/front-proxy-client.key
        --requestheader-allowed-names=front-proxy-client
        --requestheader-client-ca-file=PKI/front-proxy-ca.crt
        --requestheader-extra-headers-prefix=X-Remote-Extra-
        --requestheader-group-headers=X-Remote-Group
        --requestheader-username-headers=X-Remote-User
        --secure-port=API
        --service-account-issuer=https://kubernetes.default.svc.cluster.local
        --service-account-key-file=PKI/sa.pub
        --service-account-signing-key-file=PKI/sa.key
        --service-cluster-ip-range=10.96.0.0/12
        --tls-cert-file=PKI/apiserver.crt
        --tls-private-key-file=PKI/apiserver.key
        """.replace("STORE", "" + store).replace("API", "" + api), "--bind-address=127.0.0.1");
    assertTrue(process.awaitReady(LIMIT), process::tail);
  }

  @Test
  void the_manifests_of_kubeadm_start_a_cluster() throws IOException {
    makeKeys();
    startStore();
    startApi();
    int port = Ports.free();
    start(Program.keelson(), "controllers", """
        --allocate-node-cidrs=true
        --authentication-kubeconfig=PKI/controller-manager.conf
        --authorization-kubeconfig=PKI/controller-manager.conf
        --bind-address=127.0.0.1
        --client-ca-file=PKI/ca.crt
        --cluster-cidr=10.244.0.0/16
        --cluster-name=kubernetes
        --cluster-signing-cert-file=PKI/ca.crt
        --cluster-signing-key-file=PKI/ca.key
        --controllers=*,bootstrapsigner,tokencleaner
        --kubeconfig=PKI/controller-manager.conf
        --leader-elect=true
        --requestheader-client-ca-file=PKI/front-proxy-ca.crt
        --root-ca-file=PKI/ca.crt
        --service-account-private-key-file=PKI/sa.key
        --service-cluster-ip-range=10.96.0.0/12
        --use-service-account-credentials=true
        """, "--secure-port=" + port);
    start(Program.keelson(), "scheduler", """
        --authentication-kubeconfig=PKI/scheduler.conf
        --authorization-kubeconfig=PKI/scheduler.conf
        --bind-address=127.0.0.1
        --kubeconfig=PKI/scheduler.conf
        --leader-elect=true
        """, "--secure-port=" + Ports.free());
    try (var _ = HollowProcess.start(pki.resolve("admin.conf"), 1)) {
      ask(api, DEPLOYMENTS, "admin", "-H", "Content-Type: application/json", "-d", """
          {"metadata": {"name": "web"}, "spec": {"replicas": 2, "selector": {"matchLabels": {"app": "web"}},
           "template": {"metadata": {"labels": {"app": "web"}},
            "spec": {"containers": [{"name": "c", "image": "nginx"}]}}}}""");
      await(DEPLOYMENTS + "/web", "\"readyReplicas\":2");
      await("/api/v1/nodes/hollow-1", "\"podCIDR\":\"10.244.0.0/24\"");
      assertTrue(ask(port, "/metrics", "admin").contains("workqueue_adds_total"), "a certificate names its user there");
      namesUsersByProxy();
    }
  }

  private void namesUsersByProxy() {
    var path = "/apis/authentication.k8s.io/v1/selfsubjectreviews";
    var answer = ask(api, path, "front-proxy-client", "-H", "X-Remote-User: jane", "-H", "X-Remote-Group: dev",
        "-H", "Content-Type: application/json", "-d", "{}");
    assertTrue(answer.contains("\"username\":\"jane\",\"groups\":[\"dev\",\"system:authenticated\"]"), answer);
  }

  private void await(String path, String part) {
    Await.until(path + " has " + part, LIMIT, () -> ask(api, path, "admin") + "\n"
            + String.join("\n", started.stream().map(ServerProcess::tail).toList()),
        () -> ask(api, path, "admin").contains(part));
  }

  /** What calls itself curl gets its JSON with line breaks. */
  private String ask(int port, String path, String user, String... more) {
    var words = Stream.concat(Stream.of("curl", "-sSk", "-A", "test", "--cert", pki.resolve(user + ".crt").toString(),
        "--key", pki.resolve(user + ".key").toString(), "https://127.0.0.1:" + port + path), Stream.of(more)).toList();
    return Command.run(words, Map.of(), pki, "").output();
  }
}
