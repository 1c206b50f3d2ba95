package dev.keelson.acceptance.differential.kube;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import dev.keelson.acceptance.cluster.Upstream;
import dev.keelson.acceptance.kube.ApiProcess;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The real kube-apiserver with its own etcd, on loopback and without controllers. */
final class KubeApiServer implements AutoCloseable {
  /** For both servers. */
  static final List<String> FLAGS = List.of("--service-cluster-ip-range=10.96.0.0/16", "--allow-privileged=true",
      "--service-account-issuer=https://kubernetes.default.svc", "--authorization-mode=Node,RBAC");

  private static final Duration READY_LIMIT = Duration.ofMinutes(5);

  private final Cluster etcd = Cluster.start(Program.reference(), 1);
  private final ServerProcess process;
  private final Player player;

  KubeApiServer() throws IOException, GeneralSecurityException {
    var home = TokenKeyFiles.in(etcd.home().resolve("kube-apiserver"));
    Files.writeString(home.resolve("tokens.csv"), ApiProcess.TOKENS);
    int port = Ports.free();
    var words = new ArrayList<>(List.of(program().orElseThrow().toString(), "--cert-dir=.", "--secure-port=" + port,
        "--etcd-servers=http://" + etcd.member(0).endpoint(), "--bind-address=127.0.0.1",
        "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none", "--token-auth-file=tokens.csv",
        "--service-account-key-file=sa.pub", "--service-account-signing-key-file=sa.key"));
    words.addAll(FLAGS);
    process = ServerProcess.start(words, Map.of(), home);
    // The key is written after the certificate.
    Await.until("kube-apiserver has a certificate", READY_LIMIT, process::tail,
        () -> Files.exists(home.resolve("apiserver.key")));
    player = new Player("https://127.0.0.1:" + port, home.resolve("apiserver.crt"));
    Await.until("kube-apiserver is ready", READY_LIMIT, process::tail, () -> player.get("/readyz").isSuccess());
  }

  static Optional<Path> program() {
    return Upstream.program("kube-apiserver");
  }

  Player player() {
    return player;
  }

  void define(List<Episode> episodes) {
    player.define(episodes);
  }

  List<Answer> play(Episode episode) {
    return player.play(episode);
  }

  @Override
  public void close() {
    player.close();
    process.kill();
    etcd.close();
  }
}
