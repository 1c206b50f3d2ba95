package dev.keelson.orchestrator.controller.namespace;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.discovery.Discovery;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.stream.Stream;

/** Deletes the content of a terminating namespace, then removes its finalizer. Runs on ControlLoop workers. */
public final class NamespaceController implements Controller {
  private static final String FINALIZER = "kubernetes";

  /** The delay before deleting content, as in Kubernetes. Until then, an API server may still admit new objects. */
  private static final Duration DELETION_DELAY = Duration.ofSeconds(5);

  private final ApiClient client;
  private final Lister<Namespace> namespaces;
  private final Lister<Pod> pods;
  private final InstantSource clock;
  private final Duration deletionDelay;

  public NamespaceController(ControllerContext context) {
    this(context, DELETION_DELAY);
  }

  NamespaceController(ControllerContext context, Duration deletionDelay) {
    this.client = context.client();
    this.namespaces = context.informers().of(Namespace.TYPE);
    this.pods = context.informers().of(Pod.TYPE);
    this.clock = context.clock();
    this.deletionDelay = deletionDelay;
  }

  @Override
  public String name() {
    return "namespace";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(Namespace.TYPE,
        namespace -> namespace.isDeleting() ? Stream.of(ObjectKey.of(namespace)) : Stream.empty());
    sources.on(Pod.TYPE, pod -> keyIfNoPodsLeft(pod.namespace()));
  }

  /** Returns the key of a terminating namespace once its last pod is gone, which avoids waiting for the next poll. */
  private Stream<ObjectKey> keyIfNoPodsLeft(String namespace) {
    var key = ObjectKey.of(namespace);
    boolean empty = namespaces.get(key).filter(Namespace::isDeleting).isPresent()
        && pods.inNamespace(namespace).isEmpty();
    return empty ? Stream.of(key) : Stream.empty();
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var namespace = client.find(Namespace.TYPE, key).orElse(null);
    if (namespace == null || !namespace.isDeleting() || namespace.spec().finalizers().isEmpty()) {
      return Outcome.SETTLED;
    }
    var remainingDelay = Duration.between(clock.instant(), deletionStart(namespace));
    return remainingDelay.isPositive() ? Outcome.checkAgainAfter(remainingDelay) : deleteContent(key, namespace);
  }

  private Instant deletionStart(Namespace namespace) {
    return namespace.metadata().deletionTimestamp().orElseThrow().plus(deletionDelay);
  }

  private Outcome deleteContent(ObjectKey key, Namespace namespace) {
    var remains = NamespaceDeletion.run(client, key.name(), Discovery.read(client));
    if (remains.isKnownEmpty()) {
      removeFinalizer(key, namespace);
      return Outcome.SETTLED;
    }
    var before = namespace.status().copy();
    var status = namespace.editStatus();
    var now = clock.instant();
    NamespacePlan.conditions(remains).forEach(condition -> Conditions.put(status, condition, now));
    if (!status.equals(before)) {
      client.updateStatus(Namespace.TYPE, namespace);
    }
    return Outcome.checkAgainAfter(NamespacePlan.retryDelay(remains));
  }

  private void removeFinalizer(ObjectKey key, Namespace namespace) {
    namespace.spec().finalizers().removeIf(FINALIZER::equals);
    client.put(Namespace.TYPE, key, "finalize", namespace);
  }
}
