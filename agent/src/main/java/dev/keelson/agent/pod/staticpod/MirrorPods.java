package dev.keelson.agent.pod.staticpod;

import dev.keelson.agent.pod.lifecycle.Report;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.queue.WorkQueue;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy of each static pod in the API, so that users and controllers can see it. The copies have no effect on
 * what runs: deleted ones are created again. The worker "mirror-pods" writes them; other threads report changes.
 */
public final class MirrorPods implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MirrorPods.class);
  private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(30));
  /** Does not grow, so that mirrors appear soon after an outage. */
  private static final Duration OUTAGE_RETRY = Duration.ofSeconds(3);
  private static final String MIRROR_ANNOTATION = "kubernetes.io/config.mirror";

  private final ApiClient client;
  private final Supplier<Optional<Node>> node;
  private final BiConsumer<ObjectKey, Report> reports;
  private final WorkQueue<ObjectKey> workQueue;
  private final Map<ObjectKey, Pod> pods = new ConcurrentHashMap<>();
  private final Map<ObjectKey, Report> newest = new ConcurrentHashMap<>();
  private final Map<ObjectKey, Pod> mirrors = new ConcurrentHashMap<>();
  private final Worker worker;

  private MirrorPods(ApiClient client, Supplier<Optional<Node>> node, BiConsumer<ObjectKey, Report> reports,
      InstantSource clock) {
    this.client = client;
    this.node = node;
    this.reports = reports;
    this.workQueue = new WorkQueue<>(clock, BACKOFF);
    this.worker = Workers.SYSTEM.named("mirror-pods").dieOnFailure().build(workQueue.drainTo(this::process));
  }

  /**
   * Starts the worker that maintains the mirror pods.
   *
   * @param node supplies the Node that owns the mirrors; empty while it is unknown
   * @param reports writes pod statuses to the API
   */
  public static MirrorPods start(ApiClient client, Supplier<Optional<Node>> node,
      BiConsumer<ObjectKey, Report> reports, InstantSource clock) {
    var mirrors = new MirrorPods(client, node, reports, clock);
    mirrors.worker.start();
    return mirrors;
  }

  /** Whether a pod of the API is only a copy. */
  public static boolean isMirror(Pod pod) {
    return pod.metadata().annotations().containsKey(MIRROR_ANNOTATION);
  }

  void podAdded(Pod pod) {
    var key = ObjectKey.of(pod);
    pods.put(key, pod);
    workQueue.add(key);
  }

  void podRemoved(ObjectKey key) {
    pods.remove(key);
    newest.remove(key);
    workQueue.add(key);
  }

  void statusChanged(ObjectKey key, Report report) {
    newest.put(key, report);
    workQueue.add(key);
  }

  /** Called by an informer. */
  public void mirrorChanged(Optional<Pod> before, Optional<Pod> after) {
    before.or(() -> after).map(ObjectKey::of).ifPresent(key -> {
      after.ifPresentOrElse(mirror -> mirrors.put(key, mirror), () -> mirrors.remove(key));
      // Ignores the changes that the mirror's own status updates cause.
      boolean addedOrDeleted = before.isEmpty() || after.filter(now -> !now.isDeleting()).isEmpty();
      if (addedOrDeleted || after.filter(Report::isMarkedUnready).isPresent()) {
        workQueue.add(key);
      }
    });
  }

  private void process(ObjectKey key) {
    try {
      if (reconcile(key)) {
        workQueue.forget(key);
      } else {
        workQueue.addAfterFailure(key);
      }
    } catch (Unreachable unreachable) {
      workQueue.addAfter(key, OUTAGE_RETRY);
    } catch (Refusal failed) {
      LOG.atInfo().addKeyValue("pod", key).log("Failed to update the mirror pod; will retry: {}", failed.getMessage());
      workQueue.addAfterFailure(key);
    } catch (RuntimeException broken) {
      LOG.atError().addKeyValue("pod", key).setCause(broken).log("Failed to update the mirror pod; will retry");
      workQueue.addAfterFailure(key);
    }
  }

  /** Returns whether there is nothing left to do. */
  private boolean reconcile(ObjectKey key) {
    var pod = Optional.ofNullable(pods.get(key));
    var mirror = Optional.ofNullable(mirrors.get(key));
    if (mirror.isPresent() && pod.filter(one -> isMirrorOf(mirror.get(), one)).isEmpty()) {
      remove(key, mirror.get());
      return pod.isEmpty(); // The informer may report the deletion before or after this.
    }
    if (pod.isEmpty()) {
      return true;
    }
    if (mirror.isEmpty()) {
      return create(key, pod.get());
    }
    report(key, mirror.get());
    return true;
  }

  private static boolean isMirrorOf(Pod mirror, Pod pod) {
    return !mirror.isDeleting() && mirror.annotation(MIRROR_ANNOTATION).equals(pod.uid());
  }

  private void remove(ObjectKey key, Pod mirror) {
    client.deleteIfExists(Pod.TYPE, key, Deletion.defaults().graceSeconds(0).ifUid(mirror.uid()));
    mirrors.remove(key, mirror);
  }

  private boolean create(ObjectKey key, Pod pod) {
    var owner = node.get();
    if (owner.isEmpty()) {
      return false;
    }
    var created = client.create(Pod.TYPE, key.namespace(), mirror(pod, owner.get()));
    mirrors.putIfAbsent(key, created);
    report(key, created);
    return true;
  }

  static Pod mirror(Pod pod, Node node) {
    var mirror = pod.copy();
    var metadata = mirror.editMetadata().removeUid();
    metadata.editAnnotations().put(MIRROR_ANNOTATION, pod.uid());
    metadata.setOwnerReferences(List.of(OwnerReference.empty().setApiVersion("v1").setKind("Node")
        .setName(node.name()).setUid(node.uid()).setController(true)));
    return mirror;
  }

  private void report(ObjectKey key, Pod mirror) {
    var report = newest.get(key);
    if (report != null) {
      reports.accept(key, new Report(mirror.uid(), report.status(), false));
    }
  }

  @Override
  public void close() {
    workQueue.close();
    worker.cancel();
  }
}
