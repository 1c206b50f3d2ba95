package dev.keelson.acceptance.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A running cluster of one program on loopback, in a directory of its own. */
public final class Cluster implements AutoCloseable {
  private static final Duration SETTLE_LIMIT = Duration.ofMinutes(3);

  private final Program program;
  private final Path home;
  private final List<String> flags;
  private final List<Member> members;

  private Cluster(Program program, Path home, List<String> flags, List<Member> members) {
    this.program = program;
    this.home = home;
    this.flags = flags;
    this.members = new ArrayList<>(members);
  }

  /** Starts the members and waits until each is ready. */
  public static Cluster start(Program program, int size, String... flags) {
    var cluster = prepare(program, size, flags);
    try {
      cluster.members.forEach(Member::start);
      cluster.members.forEach(Member::awaitReady);
      return cluster;
    } catch (RuntimeException | Error failed) {
      cluster.close();
      throw failed;
    }
  }

  /** A cluster of which nothing runs yet. */
  public static Cluster prepare(Program program, int size, String... flags) {
    var home = newHome();
    return prepare(program, home, Collections.nCopies(size, Place.loopback(home)), flags);
  }

  /** The same, with a member in each place. */
  public static Cluster prepare(Program program, List<Place> places, String... flags) {
    return prepare(program, newHome(), places, flags);
  }

  private static Cluster prepare(Program program, Path home, List<Place> places, String... flags) {
    var members = IntStream.range(0, places.size())
        .mapToObj(i -> new Member(program, home, places.get(i), "m" + (i + 1))).toList();
    var cluster = new Cluster(program, home, List.of(flags), members);
    members.forEach(member -> cluster.configure(member, "new"));
    return cluster;
  }

  /** One more member, configured to join those that are here and not started yet. The cluster must be told of it. */
  public Member newcomer() {
    var member = new Member(program, home, Place.loopback(home), "m" + (members.size() + 1));
    members.add(member);
    configure(member, "existing");
    return member;
  }

  /** A member that has left and lost its data joins again when it is started. The cluster must be told of it. */
  public void rejoin(Member member) {
    configure(member, "existing");
  }

  /** A member that has left is waited for no more. */
  public void forget(Member member) {
    members.remove(member);
  }

  private void configure(Member member, String state) {
    member.configure(initialCluster(), home.getFileName().toString(), state, flags);
  }

  public Program program() {
    return program;
  }

  public List<Member> members() {
    return List.copyOf(members);
  }

  public Member member(int ordinal) {
    return members.get(ordinal);
  }

  public Path home() {
    return home;
  }

  public String initialCluster() {
    return members.stream().map(m -> m.name() + "=" + m.peerUrl()).collect(Collectors.joining(","));
  }

  public String endpoints() {
    return members.stream().map(Member::endpoint).collect(Collectors.joining(","));
  }

  /**
   * Waits until all members have the same v2 tree. etcdctl writes at any of them, and a plain read is answered from
   * what the member that is asked has by then.
   */
  public void awaitSameTree() {
    if (members.size() > 1) {
      Await.until("all members have the same tree", SETTLE_LIMIT, this::logs,
          () -> members.stream().map(Member::treeIndex).distinct().count() == 1);
    }
  }

  /** The last lines of every member, for a failure message. */
  public String logs() {
    return members.stream().map(Member::log).collect(Collectors.joining("\n"));
  }

  @Override
  public void close() {
    members.stream().filter(Member::isAlive).forEach(Member::kill);
    delete(home);
  }

  private static Path newHome() {
    try {
      return Files.createTempDirectory("keelson-test-");
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot make a directory for a cluster", failed);
    }
  }

  /** With all that is in it. */
  public static void delete(Path directory) {
    try (var files = Files.walk(directory)) {
      for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot delete " + directory, failed);
    }
  }
}
