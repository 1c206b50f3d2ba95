package dev.keelson.agent.runtime.containerd;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills shims whose sandbox no longer exists. Containerd loses a shim when deleting its last task takes more than ten
 * seconds on a busy machine (containerd's issue 7496), or when it is stopped while it creates a sandbox.
 * The worker "old shims" owns all fields; {@link #removed} is for any thread.
 */
public final class ShimReaper implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ShimReaper.class);
  private static final Duration PERIOD = Duration.ofMinutes(5);

  /** The time for a shim to exit after its sandbox was removed; most need a few milliseconds. */
  private static final Duration EXIT_WAIT = Duration.ofSeconds(10);

  /** A new sandbox is not listed until it is complete, which takes less than this. */
  private static final Duration AGE_MIN = Duration.ofMinutes(10);

  /** Bounds the queue of removed sandboxes. Shims that overflow it are found later, by their age. */
  private static final int REMOVED_MAX = 1_000;

  private final Path socket;
  private final Sandboxes sandboxes;
  private final InstantSource clock;
  private final Worker worker = Workers.SYSTEM.named("old shims").retryAfter(Duration.ZERO)
      .onFailure(failed -> LOG.error("Failed to check for leftover shims", failed)).build(this::run);

  /** The ids of sandboxes that were removed since the last check. */
  private final BlockingQueue<String> removed = new ArrayBlockingQueue<>(REMOVED_MAX);

  /** The removed sandboxes whose shims are being given time to exit. */
  private final Set<String> exiting = new HashSet<>();

  /** The shims that have been sent SIGTERM: the id of each one's sandbox, by pid. */
  private Map<Long, String> signalled = Map.of();

  @FunctionalInterface
  public interface Sandboxes {
    /** Returns the ids of all sandboxes, including stopped ones. */
    Set<String> ids() throws IOException;
  }

  ShimReaper(Path socket, Sandboxes sandboxes, InstantSource clock) {
    this.socket = socket;
    this.sandboxes = sandboxes;
    this.clock = clock;
  }

  /** Starts checking the shims of the containerd at {@code socket}. */
  public static ShimReaper start(Path socket, Sandboxes sandboxes, InstantSource clock) {
    var shims = new ShimReaper(socket, sandboxes, clock);
    shims.worker.start();
    return shims;
  }

  /** Reports that containerd has removed a sandbox, so that its shim must exit, however young it is. */
  public void removed(String id) {
    boolean _ = removed.offer(id);
  }

  private Next run() throws InterruptedException {
    if (exiting.isEmpty()) {
      if (signalled.isEmpty()) {
        Optional.ofNullable(removed.poll(PERIOD.toSeconds(), TimeUnit.SECONDS)).ifPresent(exiting::add);
      }
      exiting.addAll(signalled.values());
      removed.drainTo(exiting);
      if (!exiting.isEmpty()) {
        return Next.after(EXIT_WAIT);
      }
    }
    var gone = Set.copyOf(exiting);
    exiting.clear();
    reap(gone);
    return Next.now();
  }

  /**
   * Sends SIGTERM to leftover shims, and SIGKILL to those that have survived since the last check.
   *
   * @param gone sandboxes that are known to be removed
   */
  void reap(Set<String> gone) {
    try {
      var idle = childlessShims(gone);
      // Lists the sandboxes after the shims, so that no shim is newer than the list.
      var known = idle.isEmpty() ? Set.<String>of() : sandboxes.ids();
      var now = new HashMap<Long, String>();
      idle.forEach((shim, id) -> {
        if (!known.contains(id)) {
          LOG.atInfo().addKeyValue("sandbox", id).log("Killing a shim that containerd has left behind");
          boolean _ = signalled.containsKey(shim.pid()) ? shim.destroyForcibly() : shim.destroy();
          now.put(shim.pid(), id);
        }
      });
      signalled = now;
    } catch (IOException ignored) {
      LOG.debug("Failed to check for leftover shims: {}", ignored.getMessage());
    }
  }

  /** Returns the shims that have no child processes, with the ids of their sandboxes. */
  private Map<ProcessHandle, String> childlessShims(Set<String> gone) {
    var latest = clock.instant().minus(AGE_MIN);
    var idle = new HashMap<ProcessHandle, String>();
    for (var process : ProcessHandle.allProcesses().toList()) {
      var id = sandbox(process.pid());
      if (id.isPresent() && (gone.contains(id.get()) || startedBefore(latest, process))
          && process.children().findAny().isEmpty()) {
        idle.put(process, id.get());
      }
    }
    return idle;
  }

  private static boolean startedBefore(Instant latest, ProcessHandle process) {
    return process.info().startInstant().filter(start -> !start.isAfter(latest)).isPresent();
  }

  /** Parses the id from {@code containerd-shim-runc-v2 -namespace k8s.io -id ID -address SOCKET}, if it is ours. */
  private Optional<String> sandbox(long pid) {
    try {
      var words = List.of(Files.readString(Path.of("/proc", Long.toString(pid), "cmdline")).split("\0", -1));
      boolean ours = words.stream().anyMatch(word -> word.contains("containerd-shim"))
          && value(words, "-namespace").equals("k8s.io") && value(words, "-address").equals(socket.toString());
      return Optional.of(value(words, "-id")).filter(id -> ours && !id.isEmpty());
    } catch (IOException gone) {
      return Optional.empty();
    }
  }

  private static String value(List<String> words, String option) {
    int at = words.indexOf(option);
    return at < 0 || at + 1 == words.size() ? "" : words.get(at + 1);
  }

  @Override
  public void close() {
    worker.cancel();
  }
}
