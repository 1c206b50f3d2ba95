package dev.keelson.bench.peer;

import dev.keelson.base.time.Time;
import dev.keelson.bench.measure.Target;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;

/** A kube-apiserver process. Closing kills it, but leaves its store running. */
public final class KubeApiserver implements ApiServers, AutoCloseable {
  private final MemberProcess process;
  private final Cluster store;
  private final KubeFiles files;
  private final int port;
  private final Time time;

  private KubeApiserver(MemberProcess process, Cluster store, KubeFiles files, int port, Time time) {
    this.process = process;
    this.store = store;
    this.files = files;
    this.port = port;
    this.time = time;
  }

  /** Returns once the server listens. Its default namespaces and roles appear a moment later. */
  public static KubeApiserver start(ServerProgram server, Cluster store, Time time) throws IOException,
      InterruptedException {
    var files = KubeFiles.create(store.home());
    int port = Cluster.freePorts(1).getFirst();
    var process = launch(server.program(), String.join(",", store.clientUrls()), files, port, time);
    try {
      process.awaitReady();
      return new KubeApiserver(process, store, files, port, time);
    } catch (IOException | InterruptedException failed) {
      process.kill();
      throw failed;
    }
  }

  static MemberProcess launch(Path program, String members, KubeFiles files, int port, Time time) throws IOException {
    var tls = files.tls();
    return MemberProcess.start(List.of(program.toString(), "--etcd-servers=" + members, "--bind-address=127.0.0.1",
        "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none", "--secure-port=" + port,
        "--tls-cert-file=" + tls.certificate(), "--tls-private-key-file=" + tls.key(),
        "--token-auth-file=" + files.users(), "--authorization-mode=Node,RBAC",
        "--service-account-key-file=" + tls.certificate(), "--service-account-signing-key-file=" + tls.key(),
        "--service-account-issuer=https://kubernetes.default.svc", "--service-cluster-ip-range=10.96.0.0/16"),
        files.log(program, port), "Serving securely", time);
  }

  /** The target reports the store's resource usage, because only the store differs between runs. */
  @Override
  public Target target() {
    return new Target(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)), store::usage, time);
  }

  /** Writes an administrator's kubeconfig. */
  public Path kubeconfig() throws IOException {
    return files.writeKubeconfig(port, ApiServers.ADMIN);
  }

  @Override
  public Path caFile() {
    return files.tls().authority();
  }

  @Override
  public void close() {
    process.kill();
  }
}
