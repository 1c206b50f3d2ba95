package dev.keelson.agent.pod.environment;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Reads the objects that pods refer to. A node may only read them one by one, so they are not watched; each is read
 * when it is needed, because a pod must see everything that was written before it. If the API server does not respond,
 * the last known version is used, so containers can restart without it. Thread-safe.
 */
public final class ReferencedObjects {
  /** How long a container waits for a newer version of a known object. Requests that are lost take a minute to fail. */
  private static final Duration REFRESH_TIMEOUT = Duration.ofSeconds(5);
  /** The shorter wait between a timeout and the next response, because a pod may need many objects. */
  private static final Duration OUTAGE_TIMEOUT = Duration.ofMillis(500);

  private static final int SERVER_ERRORS = 500;

  /** A server may see a new pod slightly later than its node does, and responds with 403 until then. */
  private static final List<Duration> FORBIDDEN_PAUSES =
      List.of(Duration.ofMillis(20), Duration.ofMillis(80), Duration.ofMillis(300));

  private final ApiClient client;
  private final ObjectCache known;
  /** The objects that this {@link #round} has read; empty if every read goes to the API. */
  private final Optional<Set<Reference>> readInRound;
  /** Serializes {@link #fetchMissing}, because pods share most of their objects. */
  private final ReentrantLock fetching = new ReentrantLock();
  private volatile boolean outage;

  public ReferencedObjects(ApiClient client) {
    this(client, new ObjectCache(), Optional.empty());
  }

  private ReferencedObjects(ApiClient client, ObjectCache known, Optional<Set<Reference>> readInRound) {
    this.client = client;
    this.known = known;
    this.readInRound = readInRound;
  }

  /** Returns a reader for one pass over all pods, which requests each object once, however many pods refer to it. */
  public ReferencedObjects round() {
    return new ReferencedObjects(client, known, Optional.of(ConcurrentHashMap.newKeySet()));
  }

  /** Returns the content of a ConfigMap, sorted by key; empty if it does not exist. */
  public Optional<SortedMap<String, byte[]>> configMap(String namespace, String name) throws InterruptedException {
    return object(ConfigMap.TYPE, new ObjectKey(namespace, name)).map(found -> {
      var contents = new TreeMap<>(found.binaryData());
      found.data().forEach((key, text) -> contents.put(key, text.getBytes(StandardCharsets.UTF_8)));
      return contents;
    });
  }

  /** Returns the content of a Secret, sorted by key; empty if it does not exist. */
  public Optional<SortedMap<String, byte[]>> secret(String namespace, String name) throws InterruptedException {
    return object(Secret.TYPE, new ObjectKey(namespace, name)).map(found -> new TreeMap<>(found.data()));
  }

  public List<Service> services(String namespace) throws InterruptedException {
    return Service.TYPE.views(read(new Reference(Service.TYPE, new ObjectKey(namespace, ""))));
  }

  /** Returns empty if the object does not exist. Throws {@link Refusal} and {@link Unreachable}. */
  public <T extends ApiObject> Optional<T> object(ObjectType<T> type, ObjectKey key) throws InterruptedException {
    return key.name().isEmpty() ? Optional.empty()
        : read(new Reference(type, key)).stream().findFirst().map(type::view);
  }

  /** Pins the objects that the pod's variables and image pulls need in the cache, until {@link #release}. */
  public void pin(Pod pod) {
    known.pin(pod.uid(), Reference.allOf(pod));
  }

  public void release(String podUid) {
    known.release(podUid);
  }

  /** Reads the pod's objects that are not cached. Returns false if the API is unavailable. */
  public boolean fetchMissing(Pod pod) throws InterruptedException {
    fetching.lockInterruptibly();
    try {
      for (var reference : Reference.allOf(pod)) {
        if (known.get(reference).isEmpty() && !tryToFetch(reference)) {
          return false;
        }
      }
      return true;
    } finally {
      fetching.unlock();
    }
  }

  private boolean tryToFetch(Reference reference) throws InterruptedException {
    try {
      fetch(reference);
      return true;
    } catch (Refusal | Unreachable failed) {
      return !isOutage(failed);
    }
  }

  /** Whether a failure is the server's and says nothing about the object, so that the cached version is better. */
  static boolean isOutage(Throwable failure) {
    return failure instanceof Unreachable || (failure instanceof Refusal refusal
        && (refusal.code() >= SERVER_ERRORS || refusal.reason() == Reason.TOO_MANY_REQUESTS));
  }

  private List<ObjectNode> read(Reference reference) throws InterruptedException {
    boolean isCurrent = readInRound.filter(read -> read.contains(reference)).isPresent();
    var last = known.get(reference);
    if (last.isEmpty()) {
      return fetch(reference);
    }
    if (isCurrent) {
      return last.get();
    }
    var request = Threads.submit("objects", () -> fetch(reference));
    try {
      return request.get((outage ? OUTAGE_TIMEOUT : REFRESH_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException timedOut) {
      outage = true; // The request continues: a late response is cached, and ends the outage.
      return last.get();
    } catch (ExecutionException failed) {
      if (isOutage(requireNonNull(failed.getCause()))) {
        return last.get();
      }
      throw failed.getCause() instanceof RuntimeException refusal ? refusal : new IllegalStateException(failed);
    }
  }

  private List<ObjectNode> fetch(Reference reference) throws InterruptedException {
    var key = reference.key();
    var type = ResourceType.of(reference.type());
    var objects = retry(() -> key.name().isEmpty() ? client.list(type, Selection.of(key.namespace())).items()
        : client.find(type, key).stream().toList());
    outage = false;
    known.put(reference, objects);
    readInRound.ifPresent(read -> read.add(reference));
    return objects;
  }

  private static List<ObjectNode> retry(Supplier<List<ObjectNode>> request) throws InterruptedException {
    return Wait.withPauses(FORBIDDEN_PAUSES).retrying(
        failed -> failed instanceof Refusal refusal && refusal.reason() == Reason.FORBIDDEN, request::get);
  }
}
