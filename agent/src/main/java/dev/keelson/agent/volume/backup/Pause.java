package dev.keelson.agent.volume.backup;

import dev.keelson.agent.cgroup.Freezer;
import dev.keelson.agent.linux.BootClock;
import dev.keelson.agent.volume.home.VolumeGate;
import dev.keelson.base.GoDuration;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.value.RecordJson;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Freezes the pods that use some volumes, between their pre and post hooks.
 *
 * @param journal a file that exists while pods may be frozen or post hooks are outstanding
 */
record Pause(Path journal, Duration limit, VolumeGate gate, PodControl pods, PauseHooks hooks) {
  /** The annotation with which a pod sets a shorter limit than the agent's. */
  static final String LIMIT_ANNOTATION = "keelson.dev/backup-pause-limit";

  private static final Logger LOG = LoggerFactory.getLogger(Pause.class);
  /** Covers the time that the container runtime adds to the timeouts of hooks. */
  private static final Duration SLACK = Duration.ofMinutes(5);
  /** A longer pause gets a warning, because Patroni renews its lock of 30 s every 10 s. */
  private static final Duration WARN_AFTER = Duration.ofSeconds(20);

  /** The content of the journal. */
  record Undo(List<String> cgroups, List<Hook> hooks) {}

  /** Returns the cgroups of the pods that use a volume now. */
  List<Path> cgroups(String volume) throws IOException, InterruptedException {
    return gate.awaitUsers(volume, pods::active).stream().map(pods::cgroup).toList();
  }

  /**
   * Does the work while nothing writes to the volumes, and returns for how long pods were frozen.
   *
   * @param fileSystems must stay writable, whatever the hooks do
   */
  Duration run(List<String> volumes, List<Path> fileSystems, Consumer<String> warn, Freeze.Work work)
      throws IOException, InterruptedException {
    var held = new ArrayDeque<Closeable>();
    try {
      var users = new LinkedHashMap<String, Pod>();
      for (var volume : new TreeSet<>(volumes)) {
        held.push(gate.block(volume));
        gate.awaitUsers(volume, pods::active).forEach(pod -> users.put(pod.uid(), pod));
      }
      if (users.isEmpty()) {
        work.run();
        return Duration.ZERO;
      }
      users.values().forEach(pod -> held.push(pods.suspendProbes(pod)));
      var paused = runBetweenHooks(users.values(), fileSystems, warn, work);
      warningFor(paused).ifPresent(warn);
      return paused;
    } finally {
      for (var each : held) {
        each.close();
      }
    }
  }

  static Optional<String> warningFor(Duration paused) {
    return paused.compareTo(WARN_AFTER) < 0 ? Optional.empty() : Optional.of("the pods were paused for "
        + paused.toSeconds() + " s, which can cause the failover of a replicated database; if they are one, limit the"
        + " pause with their annotation " + LIMIT_ANNOTATION);
  }

  /** Returns the shortest limit that the agent or one of the pods allows. */
  private Duration limit(Collection<Pod> users, Consumer<String> warn) {
    var limits = new ArrayList<>(List.of(limit));
    for (var pod : users.stream().filter(each -> !each.annotation(LIMIT_ANNOTATION).isEmpty()).toList()) {
      GoDuration.tryParse(pod.annotation(LIMIT_ANNOTATION)).filter(Duration::isPositive)
          .ifPresentOrElse(limits::add,
              () -> warn.accept(Hook.invalid(pod, LIMIT_ANNOTATION, "a duration such as 15s")));
    }
    return Collections.min(limits);
  }

  private Duration runBetweenHooks(Collection<Pod> users, List<Path> fileSystems, Consumer<String> warn,
      Freeze.Work work) throws IOException, InterruptedException {
    var pre = hooks.of(users, "pre", warn);
    var undo =
        new Undo(users.stream().map(pod -> pods.cgroup(pod).toString()).toList(), hooks.of(users, "post", warn));
    var allowed = limit(users, warn);
    var failures = new LinkedHashMap<Hook, String>();
    if (pre.isEmpty() && undo.hooks().isEmpty()) {
      return runJournaled(pre, undo, allowed, failures, work);
    }
    try (var thaw = FileSystemThaw.start(fileSystems, allowed.plus(SLACK).plus(hooks.limit().multipliedBy(2)))) {
      var paused = runJournaled(pre, undo, allowed, failures, work);
      boolean thawed = thaw.finish();
      if (thawed) {
        warn.accept("a backup hook froze a file system of the node, which was thawed again; remove fsfreeze from it");
      }
      for (var failure : failures.entrySet()) {
        // A post hook's "fsfreeze --unfreeze" fails if nothing is frozen any more.
        if (failure.getKey().required() && !thawed) {
          throw new IOException(failure.getValue() + PauseHooks.REMEDY);
        }
        warn.accept(failure.getValue());
      }
      return paused;
    }
  }

  private Duration runJournaled(List<Hook> pre, Undo undo, Duration allowed, Map<Hook, String> failures,
      Freeze.Work work) throws IOException, InterruptedException {
    AtomicFile.writeSecret(journal, RecordJson.write(undo).toString());
    boolean cancelled = false;
    try {
      hooks.runPre(pre, failures);
      long began = BootClock.nanos();
      Freeze.during(undo.cgroups().stream().map(Path::of).toList(), allowed, work);
      return Duration.ofNanos(BootClock.nanos() - began);
    } catch (InterruptedException interrupted) {
      cancelled = true;
      throw interrupted;
    } finally {
      var failed = hooks.runPost(undo.hooks());
      failures.putAll(failed);
      // An agent that is stopping may have lost its runtime, and leaves the hooks to the next one.
      if (failed.isEmpty() || !(cancelled || Thread.currentThread().isInterrupted())) {
        Files.delete(journal);
      }
    }
  }

  /** Resumes the pods that an earlier agent has left frozen. It does not wait for anything that they do. */
  void thaw() throws IOException {
    for (var cgroup : readJournal().cgroups()) {
      Freezer.thaw(Path.of(cgroup));
    }
  }

  /** Ends a pause that an earlier agent has left. */
  void recover() throws IOException, InterruptedException {
    thaw();
    var post = readJournal().hooks();
    if (!post.isEmpty()) {
      LOG.info("Running the post hooks of an interrupted backup: {}", post.stream().map(Hook::title).toList());
      var _ = hooks.runPost(post);
    }
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    Files.deleteIfExists(journal);
  }

  private Undo readJournal() throws IOException {
    try {
      if (Files.exists(journal)) {
        return RecordJson.parse(Files.readString(journal), Undo.class);
      }
    } catch (IllegalArgumentException malformed) {
      LOG.warn("Discarding {}; post hooks of the last backup may not have run: {}", journal, malformed.getMessage());
      Files.delete(journal);
    }
    return new Undo(List.of(), List.of());
  }
}
