package dev.keelson.bench.peer;

import dev.keelson.base.time.Time;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.measure.Usage;
import dev.keelson.bench.wire.TlsFiles;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs a cluster of Keelson or etcd on loopback. Closing kills the members and deletes their data. Only the main thread
 * starts and stops members.
 */
public final class Cluster implements AutoCloseable {
  private record MemberAddress(int number, String scheme, int clientPort, int peerPort) {
    String name() {
      return "m" + number;
    }

    String clientUrl() {
      return scheme + "://127.0.0.1:" + clientPort;
    }

    String peerUrl() {
      return scheme + "://127.0.0.1:" + peerPort;
    }
  }

  private final ServerProgram peer;
  private final Path home;
  private final Time time;
  private final List<MemberAddress> addresses;
  private final Arguments extra;
  private final Optional<TlsFiles> tls;
  private final List<MemberProcess> members = new ArrayList<>();

  /**
   * Arguments of members beyond etcd's flags.
   *
   * @param first the arguments before the flags, such as a subcommand
   * @param last returns the arguments after the flags for a member's number
   * @param tls whether clients and peers connect with TLS and client certificates
   */
  public record Arguments(List<String> first, IntFunction<List<String>> last, boolean tls) {
    public Arguments {
      first = List.copyOf(first);
    }

    public static Arguments of(boolean tls, String... flags) {
      return new Arguments(List.of(), _ -> List.of(flags), tls);
    }
  }

  private Cluster(ServerProgram peer, Path home, Time time, int size, Arguments extra) throws IOException,
      InterruptedException {
    this.peer = peer;
    this.home = home;
    this.time = time;
    this.extra = extra;
    tls = extra.tls() ? Optional.of(Certificates.create(home)) : Optional.empty();
    addresses = addresses(size, extra.tls() ? "https" : "http");
  }

  /** Starts {@code size} members and waits until all are ready. Their files are in {@code dataParent}. */
  public static Cluster start(ServerProgram peer, int size, Path dataParent, Time time) throws IOException,
      InterruptedException {
    return start(peer, size, dataParent, time, Arguments.of(false));
  }

  public static Cluster start(ServerProgram peer, int size, Path dataParent, Time time, Arguments extra)
      throws IOException, InterruptedException {
    var cluster = new Cluster(peer, Files.createTempDirectory(dataParent, "members-"), time, size, extra);
    try {
      cluster.startMembers();
      cluster.awaitReady();
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException e) {
      cluster.kill();
      throw e;
    }
  }

  private static List<MemberAddress> addresses(int size, String scheme) throws IOException {
    var ports = freePorts(2 * size);
    return IntStream.range(0, size).mapToObj(i -> new MemberAddress(i, scheme, ports.get(2 * i), ports.get(2 * i + 1)))
        .toList();
  }

  static List<Integer> freePorts(int count) throws IOException {
    var held = new ArrayList<ServerSocket>();
    try {
      for (var i = 0; i < count; i++) {
        held.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
      }
      return held.stream().map(ServerSocket::getLocalPort).toList();
    } finally {
      for (var socket : held) {
        socket.close();
      }
    }
  }

  private void startMembers() throws IOException {
    for (var address : addresses) {
      members.add(MemberProcess.start(command(address), home.resolve(address.name() + ".log"), time));
    }
  }

  private List<String> command(MemberAddress address) {
    var flags = List.of(
        "--name=" + address.name(),
        "--data-dir=" + home.resolve(address.name()),
        "--listen-client-urls=" + address.clientUrl(),
        "--advertise-client-urls=" + address.clientUrl(),
        "--listen-peer-urls=" + address.peerUrl(),
        "--initial-advertise-peer-urls=" + address.peerUrl(),
        "--initial-cluster=" + addresses.stream().map(s -> s.name() + "=" + s.peerUrl())
        .collect(Collectors.joining(",")),
        "--initial-cluster-token=" + home.getFileName(),
        "--initial-cluster-state=new");
    return Stream.of(List.of(peer.program().toString()), extra.first(), flags, tlsFlags("--"), tlsFlags("--peer-"),
        extra.last().apply(address.number())).flatMap(List::stream).toList();
  }

  private List<String> tlsFlags(String prefix) {
    return tls.map(files -> List.of(prefix + "cert-file=" + files.certificate(), prefix + "key-file=" + files.key(),
        prefix + "trusted-ca-file=" + files.authority(), prefix + "client-cert-auth")).orElse(List.of());
  }

  /** Waits until all members are ready, and returns the longest startup time. */
  public Duration awaitReady() throws IOException, InterruptedException {
    var slowest = Duration.ZERO;
    for (var member : members) {
      var took = member.awaitReady();
      slowest = took.compareTo(slowest) > 0 ? took : slowest;
    }
    return slowest;
  }

  /** Kills all members as {@code kill -9} does, starts them again on their data, and waits until they are ready. */
  public Duration killAndRestart() throws IOException, InterruptedException {
    kill();
    members.clear();
    startMembers();
    return awaitReady();
  }

  /** Kills one member, starts it again on its data, and waits until it is ready. */
  public void restart(int member) throws IOException, InterruptedException {
    members.set(member, members.get(member).restart(time));
    members.get(member).awaitReady();
  }

  public Target target() {
    var endpoints =
        addresses.stream().map(s -> new InetSocketAddress(InetAddress.getLoopbackAddress(), s.clientPort())).toList();
    return new Target(endpoints, this::usage, time, tls);
  }

  /** Returns the directory with the members' data and logs, which {@link #close} deletes. */
  public Path home() {
    return home;
  }

  /** How many leaders the first member has seen. */
  public long leadersSeen() throws IOException {
    return metric(addresses.getFirst(), "etcd_server_leader_changes_seen_total ");
  }

  /** The number of the member that is the leader. */
  public int leader() throws IOException {
    for (var address : addresses) {
      if (metric(address, "etcd_server_is_leader ") == 1) {
        return address.number();
      }
    }
    throw new IOException("no member of " + peer.name() + " is the leader");
  }

  private static long metric(MemberAddress member, String metric) throws IOException {
    try (var response = URI.create(member.clientUrl() + "/metrics").toURL().openStream()) {
      return new String(response.readAllBytes(), StandardCharsets.UTF_8).lines().filter(line -> line.startsWith(metric))
          .map(line -> Math.round(Double.parseDouble(line.substring(metric.length())))).findFirst()
          .orElseThrow(() -> new IOException("no metric " + metric));
    }
  }

  List<String> clientUrls() {
    return addresses.stream().map(MemberAddress::clientUrl).toList();
  }

  /** A command line of etcdctl for the first member. */
  public List<String> etcdctl(Path program, String... words) {
    return etcdctlAt(clientUrls().getFirst(), program, words);
  }

  /** Returns a command line of etcdctl for another server that uses this cluster's certificates. */
  public List<String> etcdctlAt(String url, Path program, String... words) {
    var credentials = tls.map(files -> List.of("--cacert=" + files.authority(), "--cert=" + files.certificate(),
        "--key=" + files.key())).orElse(List.of());
    return Stream.of(List.of(program.toString(), "--endpoints=" + url), credentials, List.of(words))
        .flatMap(List::stream).toList();
  }

  /** The members' processes, in order. */
  public List<Long> pids() {
    return members.stream().map(MemberProcess::pid).toList();
  }

  /** Returns the threads of all members. */
  public List<ThreadReading> threads() {
    return members.stream().flatMap(member -> ThreadReading.ofProcess(member.pid()).stream()).toList();
  }

  public Usage usage() {
    var readings = members.stream().map(MemberProcess::usage).toList();
    return new Usage(
        readings.stream().mapToLong(ProcReading::cpuNanos).sum(),
        readings.stream().mapToLong(ProcReading::compilerNanos).sum(),
        readings.stream().mapToLong(ProcReading::pssBytes).max().orElseThrow());
  }

  /** Bytes below all data directories. */
  public long diskBytes() throws IOException {
    try (var files = Files.walk(home)) {
      return files.map(Path::toFile).filter(File::isFile).mapToLong(File::length).sum();
    }
  }

  /** Kills the members, but keeps their data and logs. */
  void kill() {
    members.forEach(MemberProcess::kill);
  }

  @Override
  public void close() throws IOException {
    kill();
    Directories.delete(home);
  }
}
