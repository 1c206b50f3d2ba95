package dev.keelson.orchestrator.operations.manifests;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.object.Metadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** A server's directory and reconciler, which the test drives on a simulated clock. */
final class Machine {
  private static final AtomicLong SECONDS = new AtomicLong();

  final List<String> events = new ArrayList<>();
  final Path directory;
  private final Reconciler reconciler;
  private DirectoryScan previous = DirectoryScan.EMPTY;
  private List<FileState> states = List.of();

  /** @param name also the id of its member */
  Machine(ApiClient client, Path directory, String name, String token, Set<String> members) throws IOException {
    this.directory = Files.createDirectories(directory);
    this.previous = DirectoryScan.of(directory);
    this.reconciler = new Reconciler(client, new FileInventory.Holder(name, name, token), () -> members,
        new FileEvents((about, type, reason, message) ->
            events.add(Metadata.name(about) + " " + type.text() + " " + reason + " " + message)), Machine::now);
  }

  private static Instant now() {
    return Instant.ofEpochSecond(SECONDS.get());
  }

  /** The file is newer than all that were written before. */
  void write(String path, String text) throws IOException {
    var file = directory.resolve(path);
    Files.createDirectories(file.getParent());
    Files.setLastModifiedTime(Files.writeString(file, text), FileTime.fromMillis(SECONDS.incrementAndGet() * 1_000));
  }

  void delete(String path) throws IOException {
    Files.delete(directory.resolve(path));
  }

  /** One scan and one pass. */
  void pass() {
    var scan = DirectoryScan.of(directory);
    states = reconciler.reconcile(previous, scan);
    previous = scan;
  }

  /** Lets each machine notice its changes, and then the usual delays expire. */
  static void settle(Machine... machines) {
    for (int round = 0; round < 3; round++) {
      List.of(machines).forEach(Machine::pass);
      skip(round == 1 ? Limits.PRUNE_DELAY.toSeconds() : 0);
    }
  }

  static void skip(long seconds) {
    SECONDS.addAndGet(seconds);
  }

  /** Such as {@code a.yaml applied}. */
  List<String> states() {
    return states.stream().map(state -> state.path() + " " + state.phase().name().toLowerCase(Locale.ROOT)).toList();
  }

  String message(String path) {
    return states.stream().filter(state -> state.path().equals(path)).findFirst().orElseThrow().message();
  }

  boolean isIdle() {
    return !reconciler.isUnfinished();
  }
}
