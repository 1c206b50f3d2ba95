package dev.keelson.bench.peer;

import dev.keelson.base.time.Time;
import dev.keelson.bench.measure.Target;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs Keelson servers with the Kubernetes API. Closing kills them and deletes their data and certificates. */
public final class KubeCluster implements ApiServers, ControlPlane {
  private final Cluster members;
  private final Path keys;
  private final List<Integer> ports;
  private final Time time;

  private KubeCluster(Cluster members, Path keys, List<Integer> ports, Time time) {
    this.members = members;
    this.keys = keys;
    this.ports = ports;
    this.time = time;
  }

  /** Starts {@code size} members, and waits until they serve the API. */
  public static KubeCluster start(Path program, int size, Path under, Time time, String... flags)
      throws IOException, InterruptedException {
    var keys = Files.createTempDirectory(under, "keelson-pki-");
    var users = Files.writeString(keys.resolve("users.csv"), USERS);
    var ports = Cluster.freePorts(size);
    var more = new Cluster.Arguments(List.of("server"), address -> Stream.concat(Stream.of("--bind-address=127.0.0.1",
        "--secure-port=" + ports.get(address), "--cert-dir=" + keys, "--token-auth-file=" + users,
        "--write-kubeconfig=" + keys.resolve("m" + address + ".conf")), Stream.of(flags)).toList(), false);
    var members = Cluster.start(new ServerProgram("keelson", program), size, under, time, more);
    var cluster = new KubeCluster(members, keys, ports, time);
    try {
      cluster.awaitReady();
      return cluster;
    } catch (IOException | InterruptedException failed) {
      members.kill();
      throw failed;
    }
  }

  @Override
  public Target target() {
    var endpoints = ports.stream().map(p -> new InetSocketAddress(InetAddress.getLoopbackAddress(), p)).toList();
    return new Target(endpoints, members::usage, time);
  }

  public Cluster members() {
    return members;
  }

  @Override
  public Path kubeconfig(int server) {
    return keys.resolve("m" + server + ".conf");
  }

  @Override
  public List<Long> pids(int server) {
    return List.of(members.pids().get(server));
  }

  @Override
  public void restart(int server) throws IOException, InterruptedException {
    members.restart(server);
    awaitReady();
  }

  private void awaitReady() throws IOException, InterruptedException {
    new Readiness(target().endpoints(), time).await();
  }

  @Override
  public Path caFile() {
    return keys.resolve("ca.crt");
  }

  @Override
  public void close() throws IOException {
    members.close();
    Directories.delete(keys);
  }
}
