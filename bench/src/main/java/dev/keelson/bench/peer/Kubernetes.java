package dev.keelson.bench.peer;

import dev.keelson.base.time.Time;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Kubernetes' own control plane as kubeadm arranges it: each API server uses the member on its own machine. Only the
 * main thread uses it.
 */
final class Kubernetes implements ControlPlane {
  /** With the defaults, the controllers would create at most 20 pods per second. */
  private static final List<String> NO_RATE_LIMITS = List.of("--kube-api-qps=10000", "--kube-api-burst=10000");

  private static final String CANDIDATE = "to acquire leader lease";

  private final Cluster store;
  private final Time time;
  private final List<Path> kubeconfigs = new ArrayList<>();

  /** The processes of each server besides its member, in the order of their start. */
  private final List<List<MemberProcess>> servers = new ArrayList<>();

  private Kubernetes(Cluster store, Time time) {
    this.store = store;
    this.time = time;
  }

  /** Finds kube-controller-manager and kube-scheduler in the directory of {@code apiserver}. */
  static Kubernetes start(Path apiserver, ServerProgram etcd, int size, Path under, Time time)
      throws IOException, InterruptedException {
    var plane = new Kubernetes(Cluster.start(etcd, size, under, time), time);
    try {
      var files = KubeFiles.create(plane.store.home());
      for (var member : plane.store.clientUrls()) {
        plane.addServer(apiserver, member, files);
      }
      return plane;
    } catch (IOException | InterruptedException | RuntimeException failed) {
      plane.kill();
      throw failed;
    }
  }

  private void addServer(Path apiserver, String member, KubeFiles files) throws IOException, InterruptedException {
    int port = Cluster.freePorts(1).getFirst();
    var processes = new ArrayList<MemberProcess>();
    servers.add(processes);
    kubeconfigs.add(files.writeKubeconfig(port, ApiServers.ADMIN));
    processes.add(KubeApiserver.launch(apiserver, member, files, port, time));
    processes.getFirst().awaitReady();
    processes.add(launch(apiserver.resolveSibling("kube-controller-manager"), files, port, ApiServers.CONTROLLERS,
        "--use-service-account-credentials", "--service-account-private-key-file=" + files.tls().key(),
        "--root-ca-file=" + files.tls().authority(), "--flex-volume-plugin-dir=" + files.home().resolve("plugins")));
    processes.add(launch(apiserver.resolveSibling("kube-scheduler"), files, port, ApiServers.SCHEDULER));
    for (var process : processes) {
      process.awaitReady();
    }
  }

  private MemberProcess launch(Path program, KubeFiles files, int port, String token, String... flags)
      throws IOException {
    var command = new ArrayList<>(
        List.of(program.toString(), "--secure-port=0", "--kubeconfig=" + files.writeKubeconfig(port, token)));
    command.addAll(NO_RATE_LIMITS);
    command.addAll(List.of(flags));
    return MemberProcess.start(command, files.log(program, port), CANDIDATE, time);
  }

  @Override
  public Path kubeconfig(int server) {
    return kubeconfigs.get(server);
  }

  @Override
  public List<Long> pids(int server) {
    return Stream.concat(Stream.of(store.pids().get(server)), servers.get(server).stream().map(MemberProcess::pid))
        .toList();
  }

  /** Also restarts the programs of other servers that have exited because they lost their lease. */
  @Override
  public void restart(int server) throws IOException, InterruptedException {
    servers.get(server).forEach(MemberProcess::kill);
    store.restart(server);
    for (var processes : servers) {
      for (int i = 0; i < processes.size(); i++) {
        if (!processes.get(i).isAlive()) {
          processes.set(i, processes.get(i).restart(time));
          processes.get(i).awaitReady();
        }
      }
    }
  }

  private void kill() {
    servers.forEach(processes -> processes.forEach(MemberProcess::kill));
    store.kill();
  }

  @Override
  public void close() throws IOException {
    kill();
    store.close();
  }
}
