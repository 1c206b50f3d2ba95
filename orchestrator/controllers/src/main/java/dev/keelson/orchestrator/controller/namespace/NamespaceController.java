package dev.keelson.orchestrator.controller.namespace;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.discovery.Discovery;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.value.Times;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.stream.Stream;

/** Deletes the content of a namespace that is being deleted, and then removes the finalizer in its spec. */
public final class NamespaceController implements Controller {
  private static final String FINALIZER = "kubernetes";

  /**
   * For that long, a server may not know that a namespace is being deleted, and still create objects in it; the same as
   * in Kubernetes.
   */
  private static final Duration HEARSAY = Duration.ofSeconds(5);

  private final ApiClient client;
  private final Indexer namespaces;
  private final Indexer pods;
  private final InstantSource clock;
  private final Duration settling;

  public NamespaceController(ControllerContext context) {
    this(context, HEARSAY);
  }

  NamespaceController(ControllerContext context, Duration settling) {
    this.client = context.client();
    this.namespaces = context.informers().of(ResourceTypes.NAMESPACES);
    this.pods = context.informers().of(ResourceTypes.PODS);
    this.clock = context.clock();
    this.settling = settling;
  }

  @Override
  public String name() {
    return "namespace";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(ResourceTypes.NAMESPACES,
        namespace -> Metadata.isDeleting(namespace) ? Stream.of(ObjectKey.of(namespace)) : Stream.empty());
    sources.on(ResourceTypes.PODS, pod -> lastOf(Metadata.namespace(pod)));
  }

  /** Namespaces mostly wait for their pods: that the last one is gone need not be found out by looking. */
  private Stream<ObjectKey> lastOf(String namespace) {
    var key = ObjectKey.of(namespace);
    boolean empty = namespaces.get(key).filter(Metadata::isDeleting).isPresent()
        && pods.inNamespace(namespace).isEmpty();
    return empty ? Stream.of(key) : Stream.empty();
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var namespace = client.find(ResourceTypes.NAMESPACES, key).orElse(null);
    if (namespace == null || !Metadata.isDeleting(namespace) || namespace.path("spec").path("finalizers").isEmpty()) {
      return Outcome.SETTLED;
    }
    var early = Duration.between(clock.instant(), receivedByAll(namespace));
    return early.isPositive() ? Outcome.checkAgainAfter(early) : empty(key, namespace);
  }

  private Instant receivedByAll(ObjectNode namespace) {
    return Times.parse(Metadata.text(namespace, "deletionTimestamp")).plus(settling);
  }

  private Outcome empty(ObjectKey key, ObjectNode namespace) {
    var remains = NamespaceDeletion.pass(client, key.name(), Discovery.read(client));
    if (remains.isNothing()) {
      finish(key, namespace);
      return Outcome.SETTLED;
    }
    var before = namespace.path("status").deepCopy();
    var status = namespace.withObjectProperty("status");
    var now = Times.seconds(clock.instant());
    NamespacePlan.conditions(remains).forEach(condition -> Conditions.put(status, condition, now));
    if (!status.equals(before)) {
      client.updateStatus(ResourceTypes.NAMESPACES, namespace);
    }
    return Outcome.checkAgainAfter(NamespacePlan.pause(remains));
  }

  private void finish(ObjectKey key, ObjectNode namespace) {
    var left = JsonNodeFactory.instance.arrayNode();
    for (var finalizer : namespace.path("spec").path("finalizers")) {
      if (!finalizer.asText().equals(FINALIZER)) {
        left.add(finalizer);
      }
    }
    namespace.withObjectProperty("spec").set("finalizers", left);
    client.put(ResourceTypes.NAMESPACES, key, "finalize", namespace);
  }
}
