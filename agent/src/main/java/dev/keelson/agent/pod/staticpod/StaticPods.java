package dev.keelson.agent.pod.staticpod;

import dev.keelson.agent.node.readiness.Worker;
import dev.keelson.agent.pod.lifecycle.Report;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Runs the pods of the manifests. When a file is deleted, its pod is stopped gracefully; when a file changes, the new
 * pod starts after the old one has ended. One thread owns everything except the set of uids.
 */
public final class StaticPods implements AutoCloseable {
  /** What a look costs is a few system calls. */
  private static final Duration LOOK_PERIOD = Duration.ofSeconds(1);

  private final Optional<ManifestDirectory> manifests;
  private final MirrorPods mirrors;
  private final InstantSource clock;
  private final Map<ObjectKey, Pod> running = new HashMap<>();
  private final Set<ObjectKey> ending = ConcurrentHashMap.newKeySet();

  /** The uids of running static pods, for recognising reports about them. */
  private final Set<String> uids = ConcurrentHashMap.newKeySet();

  /** Pods of which nothing is left. Bounded by the number of those that run. */
  private final BlockingQueue<ObjectKey> ended = new LinkedBlockingQueue<>();

  /** Set before the thread starts, and not again. */
  private Runner runner = (_, _) -> { };

  private final Thread thread = Worker.thread("static-pods", this::follow);

  /** Runs pods. Receives static pods in the same way as pods from an informer. */
  @FunctionalInterface
  public interface Runner {
    void podChanged(Optional<Pod> before, Optional<Pod> after);
  }

  /**
   * Runs nothing before it is started, because the object that runs pods needs its reports first.
   *
   * @param place of the manifests, if there are any
   */
  public StaticPods(Optional<Path> place, String nodeName, MirrorPods mirrors, InstantSource clock) {
    this.manifests = place.map(path -> new ManifestDirectory(path, nodeName));
    this.mirrors = mirrors;
    this.clock = clock;
  }

  /** Takes from a pod of the API the word that it is a node's own: those are always taken, and never evicted. */
  public static void removeMirrorMark(Pod pod) {
    pod.metadata().annotations().remove(Manifest.SOURCE);
  }

  /** Passes on the existing pods before it returns, and watches the files from then on. */
  public void start(Runner runner) {
    this.runner = runner;
    manifests.ifPresent(files -> {
      look(files);
      thread.start();
    });
  }

  private void follow() {
    try {
      while (true) {
        var gone = ended.poll(LOOK_PERIOD.toMillis(), TimeUnit.MILLISECONDS);
        if (gone != null) {
          forget(gone);
        }
        look(manifests.orElseThrow());
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  private void look(ManifestDirectory files) {
    Worker.attempt("read the manifests of static pods", () -> settle(files.look()));
  }

  /** Starts and ends pods as far as possible now, so that {@code wanted} runs. */
  void settle(SortedMap<ObjectKey, Pod> wanted) {
    Map.copyOf(running).forEach((key, pod) -> {
      boolean stays = wanted.containsKey(key) && wanted.get(key).uid().equals(pod.uid());
      if (!stays && ending.add(key)) {
        runner.podChanged(Optional.of(pod), Optional.of(deleted(pod)));
      }
    });
    wanted.forEach((key, pod) -> {
      if (running.putIfAbsent(key, pod) == null) {
        uids.add(pod.uid());
        mirrors.begin(pod);
        runner.podChanged(Optional.empty(), Optional.of(pod));
      }
    });
  }

  private Pod deleted(Pod pod) {
    var deleted = pod.copy();
    deleted.editMetadata().setDeletionTimestamp(clock.instant());
    return deleted;
  }

  private void forget(ObjectKey key) {
    var pod = running.remove(key);
    if (pod != null) {
      ending.remove(key);
      uids.remove(pod.uid());
      runner.podChanged(Optional.of(pod), Optional.empty());
      mirrors.end(key);
    }
  }

  /**
   * Where the node's reports go: those of static pods to their mirrors, all others on.
   *
   * @param others must not wait, as this does not
   */
  public BiConsumer<ObjectKey, Report> reports(BiConsumer<ObjectKey, Report> others) {
    return (key, report) -> {
      if (!uids.contains(report.uid())) {
        others.accept(key, report);
        return;
      }
      mirrors.reported(key, report);
      if (report.remove()) {
        ended.add(key);
      }
    };
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
