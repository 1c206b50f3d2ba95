package dev.keelson.bench.peer;

import dev.keelson.base.time.Time;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The programs of one side of a comparison.
 *
 * @param server the program that serves the Kubernetes API: keelson, or kube-apiserver with kube-controller-manager and
 *     kube-scheduler in the same directory
 */
public record Contestant(ServerProgram store, Path etcdctl, Optional<ServerProgram> server, boolean isKeelson) {
  private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+([-~]SNAPSHOT)?");

  /** Finds Keelson's programs in the directory that contains {@code program}. */
  public static Contestant keelson(String name, Path program) {
    return new Contestant(new ServerProgram(name, program.resolveSibling("etcd")), program.resolveSibling("etcdctl"),
        Optional.of(new ServerProgram(name, program.resolveSibling("keelson"))), true);
  }

  public static Contestant upstream(Path etcd, Path etcdctl, Optional<Path> kubernetes)
      throws IOException, InterruptedException {
    var server = kubernetes.isPresent()
        ? Optional.of(versioned("Kubernetes", kubernetes.get().resolve("kube-apiserver")))
        : Optional.<ServerProgram>empty();
    return new Contestant(versioned("etcd", etcd), etcdctl, server, false);
  }

  /** Appends the version that the program prints to the name. */
  public static ServerProgram versioned(String name, Path program) throws IOException, InterruptedException {
    var unversioned = new ServerProgram(name, program);
    var version = VERSION.matcher(Programs.run(List.of(program.toString(), "--version")));
    return version.find() ? new ServerProgram(name + " " + version.group(), program) : unversioned;
  }

  /** Returns the name of the store. */
  public String name() {
    return store.name();
  }

  /** Returns the name of the control plane. */
  public String serverName() {
    return server.map(ServerProgram::name).orElse("Kubernetes");
  }

  /** Whether the store has the v2 API, which etcd 3.6 has removed. */
  public boolean hasV2() throws IOException, InterruptedException {
    return isKeelson || Programs.run(List.of(store.program().toString(), "--help")).contains("--enable-v2 ");
  }

  public ControlPlane startControlPlane(int size, Path under, Time time) throws IOException, InterruptedException {
    var program = server.orElseThrow().program();
    return isKeelson
        ? KubeCluster.start(program, size, under, time)
        : Kubernetes.start(program, store, size, under, time);
  }
}
