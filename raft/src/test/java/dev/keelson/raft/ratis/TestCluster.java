package dev.keelson.raft.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.time.SystemTime;
import dev.keelson.raft.LeadershipListener;
import dev.keelson.raft.PeerHttpHandler;
import dev.keelson.raft.ReplicaDependencies;
import dev.keelson.raft.ReplicaSettings;
import dev.keelson.raft.ReservedPorts;
import dev.keelson.raft.ratis.rpc.Failpoint;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.Reply;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.Member;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.util.function.CheckedConsumer;

/** Members of one cluster in this process, on real loopback ports, each with a {@link RecordingApplier}. */
final class TestCluster implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(20);

  final TestNetwork network = new TestNetwork();
  final Queue<String> events = new ConcurrentLinkedQueue<>();
  /** Whom each member follows, as its replica has told it: 0 for nobody. */
  final Map<Long, Long> leaders = new ConcurrentHashMap<>();
  final Queue<Throwable> faults = new ConcurrentLinkedQueue<>();
  private final ConcurrentSkipListMap<Long, Running> running = new ConcurrentSkipListMap<>();
  private final List<Member> members = new ArrayList<>();
  private final ReservedPorts ports = new ReservedPorts();
  private final Machines machines;
  private final Duration electionTimeout;
  private final long snapshotEntries;
  private long starts;
  /** For members that start from now on. */
  int requestBytesMax = 1_536 * 1_024;
  Runnable beforeInstall = () -> { };

  /** A member that is up. */
  record Running(long id, RatisReplica replica, RecordingApplier applier) {}

  /** What the members run on. */
  @FunctionalInterface
  interface Machines {
    Path directory(long id);

    /** The other member with the address at which member {@code from} reaches it. */
    default Member route(long from, Member to) {
      return to;
    }

    default void reached(long id, Failpoint point) {}
  }

  private TestCluster(Machines machines, int size, Duration electionTimeout, long snapshotEntries) throws IOException {
    this.machines = machines;
    this.electionTimeout = electionTimeout;
    this.snapshotEntries = snapshotEntries;
    for (int i = 0; i < size; i++) {
      String url = "http://127.0.0.1:" + ports.next().getPort();
      members.add(new Member(0xa1L + i, "", List.of(url), List.of(), false));
    }
  }

  /** Whoever leads goes on to lead, however slow the machine is, unless the test interferes. */
  static TestCluster calm(int size, Path directory) throws IOException {
    return calm(size, directory, 100_000);
  }

  static TestCluster calm(int size, Path directory, long snapshotEntries) throws IOException {
    return of(size, directory, Duration.ofSeconds(10), snapshotEntries);
  }

  /** A leader that ends is followed by another within a few seconds, and one that is only slow goes on to lead. */
  static TestCluster steady(int size, Path directory) throws IOException {
    return of(size, directory, Duration.ofSeconds(3), 100_000);
  }

  /** A leader that is not heard for half a second is followed by another. */
  static TestCluster hasty(int size, Path directory) throws IOException {
    return hasty(size, directory, 100_000);
  }

  static TestCluster hasty(int size, Path directory, long snapshotEntries) throws IOException {
    return of(size, directory, Duration.ofMillis(500), snapshotEntries);
  }

  static TestCluster of(int size, Path directory, Duration electionTimeout, long snapshotEntries)
      throws IOException {
    return on(id -> directory.resolve(Long.toHexString(id)), size, electionTimeout, snapshotEntries);
  }

  static TestCluster on(Machines machines, int size, Duration electionTimeout, long snapshotEntries)
      throws IOException {
    TestCluster cluster = new TestCluster(machines, size, electionTimeout, snapshotEntries);
    for (Member member : cluster.members) {
      cluster.start(member.id());
    }
    return cluster;
  }

  Running start(long id) throws IOException {
    return start(id, ReplicaSettings.Start.FOUNDS);
  }

  Running start(long id, ReplicaSettings.Start start) throws IOException {
    RecordingApplier applier = new RecordingApplier(machines.directory(id).resolve("state"), beforeInstall);
    ReplicaDependencies dependencies = new ReplicaDependencies(
        applier,
        question -> CompletableFuture.completedFuture(
            (Long.toHexString(id) + " heard " + Bytes.wrap(question)).getBytes(UTF_8)),
        new Recorder(id),
        (what, cause) -> faults.add(new AssertionError(what, cause)),
        PeerHttpHandler.NONE,
        Optional.empty());
    RatisReplica replica = RatisReplica.open(
        settings(id, start), dependencies, SystemTime.CLOCK, new SplittableRandom(id * 1_000 + starts++), network,
        point -> machines.reached(id, point));
    replica.start();
    Running member = new Running(id, replica, applier);
    running.put(id, member);
    return member;
  }

  /** Starts a further member, tells all that it is a learner, and returns its id. */
  long addLearner() throws IOException {
    return addLearner(_ -> { });
  }

  /** @param prepare receives the learner's settings before its first start */
  long addLearner(CheckedConsumer<ReplicaSettings, IOException> prepare) throws IOException {
    long id = members.getLast().id() + 1;
    members.add(new Member(id, "", List.of("http://127.0.0.1:" + ports.next().getPort()), List.of(), true));
    prepare.accept(settings(id));
    start(id, ReplicaSettings.Start.JOINS);
    announceMembers();
    return id;
  }

  void promote(long learner) {
    members.replaceAll(each ->
        each.id() == learner ? new Member(learner, "", each.peerUrls(), List.of(), false) : each);
    announceMembers();
  }

  void remove(Set<Long> ids) {
    members.removeIf(member -> ids.contains(member.id()));
    announceMembers();
  }

  void announceMembers() {
    all().forEach(member -> member.replica().setMembers(seenBy(member.id()), Set.of()));
  }

  private List<Member> seenBy(long id) {
    return members.stream().map(member -> machines.route(id, member)).toList();
  }

  ReplicaSettings settings(long id) {
    return settings(id, ReplicaSettings.Start.FOUNDS);
  }

  private ReplicaSettings settings(long id, ReplicaSettings.Start start) {
    Member self = members.stream().filter(member -> member.id() == id).findFirst().orElseThrow();
    int port = java.net.URI.create(self.peerUrls().getFirst()).getPort();
    return new ReplicaSettings(
        machines.directory(id).resolve("log"),
        machines.directory(id).resolve("checkpoints"), 0xc1, id,
        start == ReplicaSettings.Start.ALONE ? List.of(self) : seenBy(id), start,
        List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)),
        electionTimeout.dividedBy(5), electionTimeout, snapshotEntries, requestBytesMax, true);
  }

  void stop(long id) {
    member(id).replica().close();
    running.remove(id);
  }

  List<Running> all() {
    return List.copyOf(running.values());
  }

  Running member(long id) {
    return Objects.requireNonNull(running.get(id));
  }

  /** The one leader that the others follow, when there is one. */
  Running leader() throws Exception {
    AtomicLong leader = new AtomicLong();
    Await.until("one leader for all", () -> {
      leader.set(leaderSeen());
      return leader.get() != 0;
    }, () -> all().stream().map(member -> member.replica.status().toString()).toList().toString());
    return member(leader.get());
  }

  Running follower() throws Exception {
    long leader = leader().id();
    return all().stream().filter(member -> member.id() != leader).findFirst().orElseThrow();
  }

  private long leaderSeen() {
    List<Long> seen = all().stream().map(member -> member.replica().status().leaderId()).distinct().toList();
    boolean ready = seen.size() == 1 && running.containsKey(seen.getFirst())
        && member(seen.getFirst()).replica().status().leads();
    return ready ? seen.getFirst() : 0;
  }

  static Reply put(Running at, String key, String value) throws Exception {
    return at.replica().propose(putCommand(key, value), PATIENCE).get();
  }

  /**
   * Before a new cluster loses its leader. Ratis does not count the vote of a member whose log is still empty, because
   * its disk may have been replaced: so the two others could not elect.
   */
  void putOnAll(Running at, String key, String value) throws Exception {
    put(at, key, value);
    awaitSame(1);
  }

  static Command putCommand(String key, String value) {
    return new Command.Put(Bytes.utf8(key), Bytes.utf8(value), 0, false, false, false);
  }

  /** All members have the same commands, and at least {@code count}. */
  void awaitSame(int count) throws Exception {
    Await.until("all members have the same " + count + " commands", () -> {
      List<Command> first = all().getFirst().applier().commands();
      return first.size() >= count && all().stream().allMatch(member -> member.applier().commands().equals(first));
    }, () -> all().stream().map(member -> member.applier().commands().size() + " "
        + member.replica().status()).toList().toString());
  }

  @Override
  public void close() {
    network.heal();
    all().parallelStream().forEach(member -> member.replica().close());
    ports.close();
    if (!faults.isEmpty()) {
      throw new AssertionError("a member broke", faults.peek());
    }
  }

  private final class Recorder implements LeadershipListener {
    private final long id;

    private Recorder(long id) {
      this.id = id;
    }

    @Override
    public void elected(long term) {
      events.add(Long.toHexString(id) + " elected");
    }

    @Override
    public void leadershipLost() {
      events.add(Long.toHexString(id) + " deposed");
    }

    @Override
    public void leaderChanged(long leaderId) {
      leaders.put(id, leaderId);
    }
  }
}
