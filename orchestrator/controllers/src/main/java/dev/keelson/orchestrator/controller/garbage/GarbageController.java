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
import dev.keelson.orchestrator.controller.garbage.Graph.Member;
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
  private static final ObjectKey KINDS = new Item(CRDS, ObjectKey.of("")).key();

  /** The delay before discovery, because the API server serves a new CRD a moment after this controller sees it. */
  private static final Duration SERVING = Duration.ofSeconds(1);

  /** The discovery interval, as in Kubernetes. */
  private static final Duration REDISCOVERY = Duration.ofSeconds(30);

  /** As in Kubernetes 1.32, a kind that cannot be listed (its webhook is gone) must not block all collection. */
  private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(30);

  private final ApiClient client;
  private final EventRecorder events;
  private final Graph graph;
  private final Owners owners;
  private final Collection collection;
  private volatile Runnable following = () -> { };

  public GarbageController(ControllerContext context) {
    this.client = context.client();
    this.events = context.events();
    this.graph = new Graph(context.informers());
    this.owners = new Owners(client, graph);
    this.collection = new Collection(client);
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
    following = () -> follow(sources);
    discover();
    sources.every(REDISCOVERY, () -> {
      discover();
      return Stream.empty();
    });
  }

  /** Runs discovery and only logs a failure, because it is repeated periodically. */
  private void discover() {
    try {
      following.run();
    } catch (Refusal refused) {
      LOG.warn("Garbage collector failed to discover API resources; will retry: {}", refused.text());
    } catch (Unreachable broken) {
      LOG.warn("Garbage collector failed to discover API resources; will retry: {}", broken.getMessage());
    }
  }

  /** Starts watching newly discovered resources. */
  private synchronized void follow(Sources sources) {
    // Events expire by themselves, and own nothing.
    Discovery.read(client).where(resource -> resource.takes("delete", "list", "watch")
        && !resource.type().plural().equals("events")).forEach(resource -> follow(sources, resource));
  }

  /** Watches a resource, and stops watching its previous version if that differs. */
  private void follow(Sources sources, ServedResource resource) {
    var type = resource.type();
    var before = graph.type(type.toString());
    if (!graph.add(resource)) {
      return;
    }
    before.ifPresent(sources::off);
    sources.on(type, (old, now) -> {
      concerned(type, old.map(ApiObject::of), now.map(ApiObject::of)).forEach(sources::wake);
      if (type.toString().equals(CRDS) && !versions(old).equals(versions(now))) {
        sources.wakeAfter(KINDS, SERVING);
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
  private Stream<ObjectKey> concerned(ResourceType type, Optional<ApiObject> before, Optional<ApiObject> after) {
    var gone = before.filter(old -> after.filter(now -> now.uid().equals(old.uid())).isEmpty());
    boolean same = before.isPresent() && gone.isEmpty() && after.isPresent()
        && ownerFields(before.get()).equals(ownerFields(after.get()));
    if (same) {
      return Stream.empty();
    }
    var itself = after.filter(object -> Finalizers.isWaiting(object) || object.metadata().hasOwnerReferences())
        .map(object -> Item.of(type, object).key());
    var dependents = Stream.concat(gone.stream(), after.filter(Finalizers::isWaiting).stream())
        .flatMap(object -> graph.dependents(object).stream());
    var waiting = Stream.concat(before.stream(), after.stream())
        .flatMap(object -> object.metadata().ownerReferences().stream()
            .flatMap(reference -> graph.owner(reference, object.namespace()).stream()))
        .filter(owner -> Finalizers.isWaiting(owner.object()));
    return Stream.concat(itself.stream(), Stream.concat(dependents, waiting).map(Member::key)).distinct();
  }

  /** Returns the fields that matter for garbage collection. */
  private static List<Object> ownerFields(ApiObject object) {
    var metadata = object.metadata();
    return List.of(metadata.ownerReferences().json(), metadata.finalizers().json(), metadata.deletionTimestampText());
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    if (key.equals(KINDS)) {
      following.run();
      return Outcome.SETTLED;
    }
    var item = Item.parse(key);
    var type = graph.type(item.resource());
    var cached = type.flatMap(known -> graph.find(known, item.object()));
    if (type.isPresent() && cached.filter(this::isOfInterest).isPresent()) {
      client.find(type.get(), item.object()).ifPresent(object -> look(new Member(type.get(), ApiObject.of(object))));
    }
    return Outcome.SETTLED;
  }

  private boolean isOfInterest(ApiObject object) {
    return object.isDeleting() ? Finalizers.isWaiting(object) : !owners.allExistInCache(object);
  }

  private void look(Member item) {
    var object = item.object();
    if (Finalizers.isOrphaning(object)) {
      orphan(item);
    } else if (Finalizers.isDeletingDependents(object)) {
      if (GarbagePlan.blocking(object, dependents(object)).isEmpty()) {
        collection.removeFinalizer(item, Finalizers.FOREGROUND);
      }
    } else if (!object.isDeleting()) {
      var states = owners.states(object);
      warn(object, states);
      collection.carryOut(GarbagePlan.step(object, states, dependents(object)), item);
    }
  }

  /** Orphans the dependents. Runs discovery first, because any that are missed would be collected later. */
  private void orphan(Member item) {
    following.run();
    graph.await();
    graph.dependents(item.object())
        .forEach(dependent -> collection.dropOwners(dependent, List.of(item.object().uid())));
    collection.removeFinalizer(item, Finalizers.ORPHAN);
  }

  private List<ApiObject> dependents(ApiObject object) {
    return graph.dependents(object).stream().map(Member::object).toList();
  }

  /** Warns about references to owners in another namespace, which are invalid. */
  private void warn(ApiObject object, Map<String, OwnerState> states) {
    for (var reference : object.metadata().ownerReferences()) {
      boolean doubtful = switch (states.getOrDefault(reference.uid(), OwnerState.SOLID)) {
        case INVALID -> true;
        case ABSENT -> graph.livesElsewhere(reference);
        case SOLID, WAITING -> false;
      };
      if (doubtful) {
        events.record(object, EventType.WARNING, "OwnerRefInvalidNamespace",
            "ownerRef [%s/%s, namespace: %s, name: %s, uid: %s] does not exist in namespace \"%s\"".formatted(
                reference.apiVersion(), reference.kind(), object.namespace(), reference.name(),
                reference.uid(), object.namespace()));
      }
    }
  }
}
