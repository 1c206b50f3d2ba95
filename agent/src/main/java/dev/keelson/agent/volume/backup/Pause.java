package dev.keelson.agent.volume.backup;

import dev.keelson.agent.cgroup.Freezer;
import dev.keelson.agent.linux.BootClock;
import dev.keelson.agent.volume.home.Gate;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the pods of some volumes still, between their pre and post hooks.
 *
 * @param journal exists while pods may be frozen or post hooks are outstanding
 */
record Pause(Path journal, Duration limit, Gate gate, PodControl pods) {
  private static final Logger LOG = LoggerFactory.getLogger(Pause.class);
  /** For what the container runtime adds to the timeouts of hooks. */
  private static final Duration SLACK = Duration.ofMinutes(5);
  private static final String REMEDY = "; fix the hook, or set its on-error annotation to Continue";

  /** The content of the journal. */
  record Undo(List<String> cgroups, List<Hook> hooks) {}

  /** Of the pods that use a volume now. */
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
      return betweenHooks(users.values(), fileSystems, warn, work);
    } finally {
      for (var each : held) {
        each.close();
      }
    }
  }

  private Duration betweenHooks(Collection<Pod> users, List<Path> fileSystems, Consumer<String> warn, Freeze.Work work)
      throws IOException, InterruptedException {
    var pre = hooks(users, "pre");
    var undo = new Undo(users.stream().map(pod -> pods.cgroup(pod).toString()).toList(), hooks(users, "post"));
    var failures = new LinkedHashMap<Hook, String>();
    long hookMillis = Stream.concat(pre.stream(), undo.hooks().stream()).mapToLong(Hook::timeoutMillis).sum();
    if (hookMillis == 0) {
      return journaled(pre, undo, failures, work);
    }
    try (var thaw = FileSystemThaw.start(fileSystems, limit.plus(SLACK).plusMillis(hookMillis))) {
      var paused = journaled(pre, undo, failures, work);
      boolean thawed = thaw.finish();
      if (thawed) {
        warn.accept("a backup hook froze a file system of the node, which was thawed again; remove fsfreeze from it");
      }
      for (var failure : failures.entrySet()) {
        // A post hook's "fsfreeze --unfreeze" fails if nothing is frozen any more.
        if (failure.getKey().required() && !thawed) {
          throw new IOException(failure.getValue() + REMEDY);
        }
        warn.accept(failure.getValue());
      }
      return paused;
    }
  }

  private Duration journaled(List<Hook> pre, Undo undo, Map<Hook, String> failures, Freeze.Work work)
      throws IOException, InterruptedException {
    AtomicFile.writeSecret(journal, RecordJson.write(undo).toString());
    boolean cancelled = false;
    try {
      for (var hook : pre) {
        var failure = hook.run(pods.commands());
        if (failure.isPresent() && hook.required()) {
          throw new IOException(failure.get() + REMEDY);
        }
        failure.ifPresent(text -> failures.put(hook, text));
      }
      long began = BootClock.nanos();
      Freeze.during(undo.cgroups().stream().map(Path::of).toList(), limit, work);
      return Duration.ofNanos(BootClock.nanos() - began);
    } catch (InterruptedException interrupted) {
      cancelled = true;
      throw interrupted;
    } finally {
      // On another thread, which a cancellation does not interrupt.
      var failed = CompletableFuture.supplyAsync(() -> runAll(undo.hooks()), Thread::startVirtualThread).join();
      failures.putAll(failed);
      // An agent that is stopping may have lost its runtime, and leaves the hooks to the next one.
      if (failed.isEmpty() || !(cancelled || Thread.currentThread().isInterrupted())) {
        Files.delete(journal);
      }
    }
  }

  private List<Hook> hooks(Collection<Pod> users, String phase) throws IOException {
    var hooks = new ArrayList<Hook>();
    for (var pod : users) {
      Hook.of(pod, phase, pods.containers(pod)).ifPresent(hooks::add);
    }
    return hooks;
  }

  private Map<Hook, String> runAll(List<Hook> hooks) {
    var failures = new LinkedHashMap<Hook, String>();
    for (var hook : hooks) {
      try {
        hook.run(pods.commands()).ifPresent(text -> failures.put(hook, text));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        failures.put(hook, hook.title() + " was interrupted");
      }
    }
    failures.values().forEach(text -> LOG.warn("After a volume backup, {}", text));
    return failures;
  }

  /** Ends a pause that an earlier agent has left. */
  void recover() throws IOException, InterruptedException {
    if (!Files.exists(journal)) {
      return;
    }
    try {
      var undo = RecordJson.parse(Files.readString(journal), Undo.class);
      for (var cgroup : undo.cgroups()) {
        Freezer.thaw(Path.of(cgroup));
      }
      var _ = runAll(undo.hooks());
    } catch (IllegalArgumentException malformed) {
      LOG.warn("Discarding {}; post hooks of the last backup may not have run: {}", journal, malformed.getMessage());
    }
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    Files.delete(journal);
  }
}
