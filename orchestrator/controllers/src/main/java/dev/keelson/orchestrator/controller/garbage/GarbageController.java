package dev.keelson.orchestrator.controller.garbage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.discovery.Discovery;
import dev.keelson.orchestrator.client.discovery.ServedResource;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.garbage.OwnerGraph.GraphNode;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinitionVersion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The garbage collector. For each object, it checks whether the owners exist, and whether a deletion waits for
 * dependents. Runs on the workers of a {@code ControlLoop}; they and a periodic worker repeat discovery under a lock.
 */
public final class GarbageController implements Controller {
  private static final Logger LOG = LoggerFactory.getLogger(GarbageController.class);

  private static final String CRDS = "customresourcedefinitions.apiextensions.k8s.io";

  /** The key that triggers discovery. It cannot collide, because no object has an empty name. */
  private static final ObjectKey DISCOVERY_KEY = new QueueItem(CRDS, ObjectKey.of("")).key();

  /** The delay before discovery, because the API server serves a new CRD a moment after this controller sees it. */
  private static final Duration CRD_DISCOVERY_DELAY = Duration.ofSeconds(1);

  /** The discovery interval, as in Kubernetes. */
  private static final Duration REDISCOVERY = Duration.ofSeconds(30);

  /** As in Kubernetes 1.32, a kind that cannot be listed (its webhook is gone) must not block all collection. */
  private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(30);

  private final ApiClient client;
  private final EventRecorder events;
  private final OwnerGraph graph;
  private final OwnerLookup owners;
  private final GarbageActions actions;
  private volatile Runnable discoveryTask = () -> { };

  public GarbageController(ControllerContext context) {
    this.client = context.client();
    this.events = context.events();
    this.graph = new OwnerGraph(context.informers());
    this.owners = new OwnerLookup(client, graph);
    this.actions = new GarbageActions(client);
  }

  @Override
  public String name() {
    return "garbage-collector";
  }

  @Override
  public Optional<Duration> syncTimeout() {
    return Optional.of(SYNC_TIMEOUT);
  }

  @Override
  public void watch(Sources sources) {
    discoveryTask = () -> watchResources(sources);
    discover();
    sources.every(REDISCOVERY, () -> {
      discover();
      return Stream.empty();
    });
  }

  /** Runs discovery and only logs a failure, because it is repeated periodically. */
  private void discover() {
    try {
      discoveryTask.run();
    } catch (Refusal refused) {
      LOG.warn("Garbage collector failed to discover API resources; will retry: {}", refused.text());
    } catch (Unreachable broken) {
      LOG.warn("Garbage collector failed to discover API resources; will retry: {}", broken.getMessage());
    }
  }

  /** Starts watching newly discovered resources. */
  private synchronized void watchResources(Sources sources) {
    // Events expire by themselves, and own nothing.
    Discovery.read(client).where(resource -> resource.supportsVerbs("delete", "list", "watch")
        && !resource.type().plural().equals("events")).forEach(resource -> watchResources(sources, resource));
  }

  /** Watches a resource, and stops watching its previous version if that differs. */
  private void watchResources(Sources sources, ServedResource resource) {
    var type = resource.type();
    var before = graph.type(type.toString());
    if (!graph.add(resource)) {
      return;
    }
    before.ifPresent(sources::unwatch);
    sources.on(type, (old, now) -> {
      affectedKeys(type, old.map(ApiObject::of), now.map(ApiObject::of)).forEach(sources::enqueue);
      if (type.toString().equals(CRDS) && !versions(old).equals(versions(now))) {
        sources.enqueueAfter(DISCOVERY_KEY, CRD_DISCOVERY_DELAY);
      }
    });
  }

  /** Returns the versions of a CRD, if it is established. */
  private static Optional<List<CustomResourceDefinitionVersion>> versions(Optional<ObjectNode> definition) {
    return definition.map(CustomResourceDefinition::of).filter(each -> each.status().isTrue("Established"))
        .map(each -> each.spec().versions());
  }

  /**
   * Returns the keys that a change affects: the object itself if it may have lost its owners; its dependents if it is
   * being deleted; its owners if they wait for it.
   */
  private Stream<ObjectKey> affectedKeys(ResourceType type, Optional<ApiObject> before, Optional<ApiObject> after) {
    var deleted = before.filter(old -> after.filter(now -> now.uid().equals(old.uid())).isEmpty());
    boolean same = before.isPresent() && deleted.isEmpty() && after.isPresent()
        && ownerFields(before.get()).equals(ownerFields(after.get()));
    if (same) {
      return Stream.empty();
    }
    var itself = after.filter(object -> Finalizers.isWaiting(object) || object.metadata().hasOwnerReferences())
        .map(object -> QueueItem.of(type, object).key());
    var dependents = Stream.concat(deleted.stream(), after.filter(Finalizers::isWaiting).stream())
        .flatMap(object -> graph.dependents(object).stream());
    var waiting = Stream.concat(before.stream(), after.stream())
        .flatMap(object -> object.metadata().ownerReferences().stream()
            .flatMap(reference -> graph.owner(reference, object.namespace()).stream()))
        .filter(owner -> Finalizers.isWaiting(owner.object()));
    return Stream.concat(itself.stream(), Stream.concat(dependents, waiting).map(GraphNode::key)).distinct();
  }

  /** Returns the fields that matter for garbage collection. */
  private static List<Object> ownerFields(ApiObject object) {
    var metadata = object.metadata();
    return List.of(metadata.ownerReferences().json(), metadata.finalizers().json(), metadata.deletionTimestampText());
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    if (key.equals(DISCOVERY_KEY)) {
      discoveryTask.run();
      return Outcome.SETTLED;
    }
    var item = QueueItem.parse(key);
    var type = graph.type(item.resource());
    var cached = type.flatMap(known -> graph.find(known, item.object()));
    if (type.isPresent() && cached.filter(this::needsProcessing).isPresent()) {
      client.find(type.get(), item.object())
          .ifPresent(object -> process(new GraphNode(type.get(), ApiObject.of(object))));
    }
    return Outcome.SETTLED;
  }

  private boolean needsProcessing(ApiObject object) {
    return object.isDeleting() ? Finalizers.isWaiting(object) : !owners.allExistInCache(object);
  }

  private void process(GraphNode item) {
    var object = item.object();
    if (Finalizers.isOrphaning(object)) {
      orphan(item);
    } else if (Finalizers.isDeletingDependents(object)) {
      if (GarbagePlan.blocking(object, dependents(object)).isEmpty()) {
        actions.removeFinalizer(item, Finalizers.FOREGROUND);
      }
    } else if (!object.isDeleting()) {
      var states = owners.states(object);
      warn(object, states);
      actions.execute(GarbagePlan.step(object, states, dependents(object)), item);
    }
  }

  /** Orphans the dependents. Runs discovery first, because any that are missed would be collected later. */
  private void orphan(GraphNode item) {
    discoveryTask.run();
    graph.awaitSync();
    graph.dependents(item.object())
        .forEach(dependent -> actions.dropOwners(dependent, List.of(item.object().uid())));
    actions.removeFinalizer(item, Finalizers.ORPHAN);
  }

  private List<ApiObject> dependents(ApiObject object) {
    return graph.dependents(object).stream().map(GraphNode::object).toList();
  }

  /** Warns about references to owners in another namespace, which are invalid. */
  private void warn(ApiObject object, Map<String, OwnerState> states) {
    for (var reference : object.metadata().ownerReferences()) {
      boolean crossNamespace = switch (states.getOrDefault(reference.uid(), OwnerState.SOLID)) {
        case INVALID -> true;
        case ABSENT -> graph.isUidCached(reference);
        case SOLID, WAITING -> false;
      };
      if (crossNamespace) {
        events.record(object, EventType.WARNING, "OwnerRefInvalidNamespace",
            "ownerRef [%s/%s, namespace: %s, name: %s, uid: %s] does not exist in namespace \"%s\"".formatted(
                reference.apiVersion(), reference.kind(), object.namespace(), reference.name(),
                reference.uid(), object.namespace()));
      }
    }
  }
}
