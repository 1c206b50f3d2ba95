package dev.keelson.agent.pod.staticpod;

import dev.keelson.agent.pod.lifecycle.Report;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the pods of the manifests. When a file is deleted, its pod is stopped gracefully; when a file changes, the new
 * pod starts after the old one has ended. The worker "static-pods" owns all fields except the set of uids.
 */
public final class StaticPods implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StaticPods.class);
  /** A check costs only a few system calls. */
  private static final Duration SCAN_PERIOD = Duration.ofSeconds(1);

  private final Optional<ManifestDirectory> manifests;
  private final MirrorPods mirrors;
  private final InstantSource clock;
  private final Map<ObjectKey, Pod> running = new HashMap<>();
  private final Set<ObjectKey> terminating = ConcurrentHashMap.newKeySet();

  /** The uids of running static pods, for recognising reports about them. */
  private final Set<String> uids = ConcurrentHashMap.newKeySet();

  /** Set once, before the worker starts. */
  private Runner runner = (_, _) -> { };

  private final Worker worker = Workers.SYSTEM.named("static-pods").dieOnFailure().firstAfter(SCAN_PERIOD)
      .build(this::poll);

  /** Runs pods. Receives static pods in the same way as pods from an informer. */
  @FunctionalInterface
  public interface Runner {
    void podChanged(Optional<Pod> before, Optional<Pod> after);
  }

  /** Runs nothing until {@link #start}, because creating the {@link Runner} needs {@link #reports}. */
  public StaticPods(Optional<Path> manifestPath, String nodeName, MirrorPods mirrors, InstantSource clock) {
    this.manifests = manifestPath.map(path -> new ManifestDirectory(path, nodeName));
    this.mirrors = mirrors;
    this.clock = clock;
  }

  /** Removes the static pod annotation from a pod of the API, since static pods are always admitted, never evicted. */
  public static void removeSourceAnnotation(Pod pod) {
    pod.metadata().annotations().remove(Manifest.SOURCE_ANNOTATION);
  }

  /** Passes the existing static pods to the runner before it returns, and polls the files from then on. */
  public void start(Runner runner) {
    this.runner = runner;
    manifests.ifPresent(files -> {
      syncManifests(files);
      worker.start();
    });
  }

  private Next poll() {
    syncManifests(manifests.orElseThrow());
    return Next.after(SCAN_PERIOD);
  }

  private void syncManifests(ManifestDirectory files) {
    try {
      reconcile(files.scan());
    } catch (RuntimeException failed) {
      LOG.error("Failed to read the manifests of static pods", failed);
    }
  }

  /** Starts and stops pods so that {@code wanted} runs. A replacement waits until its old pod is gone. */
  void reconcile(SortedMap<ObjectKey, Pod> wanted) {
    Map.copyOf(running).forEach((key, pod) -> {
      boolean stays = wanted.containsKey(key) && wanted.get(key).uid().equals(pod.uid());
      if (!stays && terminating.add(key)) {
        runner.podChanged(Optional.of(pod), Optional.of(deleted(pod)));
      }
    });
    wanted.forEach((key, pod) -> {
      if (running.putIfAbsent(key, pod) == null) {
        uids.add(pod.uid());
        mirrors.podAdded(pod);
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
      terminating.remove(key);
      uids.remove(pod.uid());
      runner.podChanged(Optional.of(pod), Optional.empty());
      mirrors.podRemoved(key);
      worker.wake(); // A new version of the pod may be waiting.
    }
  }

  /** Routes the reports of static pods to their mirrors, and the rest to {@code others}, which must not block. */
  public BiConsumer<ObjectKey, Report> reports(BiConsumer<ObjectKey, Report> others) {
    return (key, report) -> {
      if (!uids.contains(report.uid())) {
        others.accept(key, report);
        return;
      }
      mirrors.statusChanged(key, report);
      if (report.remove()) {
        worker.post(() -> forget(key));
      }
    };
  }

  @Override
  public void close() {
    worker.cancel();
  }
}
