package dev.keelson.raft.ratis;

import dev.keelson.raft.ratis.rpc.Failpoint;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.Member;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Delays members at their failpoints, and crashes them there as SIGKILL would.
 *
 * <p>A crashed member loses its connections at once, and its threads halt at their next failpoint. It restarts from a
 * copy of its files as they are then, so nothing that it sends or writes during its shutdown has an effect.
 */
final class CrashingMachines implements TestCluster.Machines, AutoCloseable {
  private static final int DELAY_ONE_IN = 8;
  private static final Duration DELAY_MAX = Duration.ofMillis(20);

  private final Path root;
  private final long seed;
  private final Map<Long, Path> directories = new ConcurrentHashMap<>();
  private final Map<List<Long>, Relay> relays = new ConcurrentHashMap<>();
  private final Map<String, Random> delays = new ConcurrentHashMap<>();
  private final AtomicReference<@Nullable Crash> armed = new AtomicReference<>();
  private volatile LongPredicate crashed = _ -> false;
  private volatile CompletableFuture<Void> copied = CompletableFuture.completedFuture(null);

  /** The first of {@code members} that reaches the point crashes, and with it all others if {@code everyone}. */
  record Crash(Failpoint point, LongPredicate members, boolean everyone) {}

  CrashingMachines(Path root, long seed) {
    this.root = root;
    this.seed = seed;
  }

  @Override
  public Path directory(long id) {
    return directories.getOrDefault(id, root.resolve(Long.toHexString(id)));
  }

  @Override
  public Member route(long from, Member to) {
    Relay relay = relays.computeIfAbsent(List.of(from, to.id()),
        _ -> new Relay(URI.create(to.peerUrls().getFirst()).getPort(), () -> isUp(from) && isUp(to.id())));
    return new Member(to.id(), to.name(), List.of(relay.url()), List.of(), to.learner());
  }

  @Override
  public void reached(long id, Failpoint point) {
    Random random = delays.computeIfAbsent(seed + " " + id + " " + point, name -> new Random(name.hashCode()));
    if (random.nextInt(DELAY_ONE_IN) == 0) {
      // Not by parking, which would consume a wake-up that is meant for the caller.
      try {
        Thread.sleep(Duration.ofNanos(random.nextLong(DELAY_MAX.toNanos())));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
    Crash crash = armed.get();
    if (crash != null && crash.point == point && crash.members.test(id) && armed.compareAndSet(crash, null)) {
      crashed = member -> crash.everyone || member == id;
    }
    if (!isUp(id)) {
      copied.join();
    }
  }

  boolean isUp(long id) {
    return !crashed.test(id);
  }

  void arm(Crash crash) {
    copied = new CompletableFuture<>();
    armed.set(crash);
  }

  /** Waits for the armed crash, and returns the members that it has stopped. */
  List<Long> awaitCrash(TestCluster cluster) throws Exception {
    List<Long> victims;
    try {
      List<Long> all = cluster.all().stream().map(TestCluster.Running::id).toList();
      Await.until("a member crashes", () -> all.stream().anyMatch(crashed::test), armed::toString);
      victims = all.stream().filter(crashed::test).toList();
      for (long id : victims) {
        directories.put(id, copy(directory(id)));
      }
    } finally {
      copied.complete(null);
    }
    victims.parallelStream().forEach(cluster::stop);
    for (var relay : relays.entrySet()) {
      if (relay.getKey().stream().anyMatch(victims::contains)) {
        relay.getValue().disconnect();
      }
    }
    crashed = _ -> false;
    return victims;
  }

  @Override
  public void close() throws IOException {
    for (Relay relay : relays.values()) {
      relay.close();
    }
  }

  /** Some threads still run. Files that are the same in two readings were all like that at one moment. */
  private Path copy(Path directory) throws Exception {
    AtomicReference<Map<Path, Bytes>> files = new AtomicReference<>(Map.of());
    Await.until("the files stop changing", () -> {
      Map<Path, Bytes> now = read(directory);
      return now.equals(files.getAndSet(now)) && !now.isEmpty();
    });
    Path copy = Files.createTempDirectory(root, "crashed");
    for (var file : files.get().entrySet()) {
      Path target = copy.resolve(directory.relativize(file.getKey()));
      Files.createDirectories(target.resolveSibling(""));
      Files.write(target, file.getValue().array());
    }
    return copy;
  }

  private static Map<Path, Bytes> read(Path directory) throws IOException {
    Map<Path, Bytes> files = new HashMap<>();
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path file : paths.filter(Files::isRegularFile).toList()) {
        files.put(file, Bytes.wrap(Files.readAllBytes(file)));
      }
      return files;
    } catch (NoSuchFileException | UncheckedIOException _) {
      return Map.of(); // a file was renamed meanwhile
    }
  }
}
