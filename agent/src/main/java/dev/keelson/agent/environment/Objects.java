package dev.keelson.agent.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Reads the objects that pods refer to. A node may only read them one by one, so they are not watched; each is read
 * when it is needed, because a pod must see everything that was written before it. If the API server does not respond,
 * the last known version is used, so containers can restart without it. Any thread.
 */
public final class Objects {
  /** Of the objects read last; a node has about a hundred pods. */
  private static final int REMEMBERED_MAX = 256;

  /** From here on, HTTP's codes say that the server is to blame. */
  private static final int SERVER_ERRORS = 500;

  /** A server may learn a moment later than its node that a pod is there, and refuses until then. */
  private static final List<Duration> PATIENCE =
      List.of(Duration.ofMillis(20), Duration.ofMillis(80), Duration.ofMillis(300));

  private final ApiClient client;
  private final Map<Key, List<ObjectNode>> remembered = new LinkedHashMap<>(16, 0.75f, true) {
    private static final long serialVersionUID = 1;

    @Override
    protected boolean removeEldestEntry(Map.Entry<Key, List<ObjectNode>> eldest) {
      return size() > REMEMBERED_MAX;
    }
  };

  private record Key(ResourceType type, ObjectKey object) {}

  public Objects(ApiClient client) {
    this.client = client;
  }

  /** The content of a ConfigMap, sorted by key; empty if it does not exist. */
  public Optional<SortedMap<String, byte[]>> configMap(String namespace, String name) throws InterruptedException {
    return object(ResourceTypes.CONFIG_MAPS, new ObjectKey(namespace, name)).map(found -> {
      var contents = decoded(found.path("binaryData"));
      found.path("data").properties()
          .forEach(each -> contents.put(each.getKey(), each.getValue().asText().getBytes(StandardCharsets.UTF_8)));
      return contents;
    });
  }

  /** Likewise. */
  public Optional<SortedMap<String, byte[]>> secret(String namespace, String name) throws InterruptedException {
    return object(ResourceTypes.SECRETS, new ObjectKey(namespace, name)).map(found -> decoded(found.path("data")));
  }

  private static SortedMap<String, byte[]> decoded(JsonNode data) {
    var contents = new TreeMap<String, byte[]>();
    data.properties()
        .forEach(each -> contents.put(each.getKey(), Base64.getDecoder().decode(each.getValue().asText())));
    return contents;
  }

  /** All of a namespace. */
  public List<ObjectNode> services(String namespace) throws InterruptedException {
    return read(new Key(ResourceTypes.SERVICES, new ObjectKey(namespace, "")),
        () -> client.list(ResourceTypes.SERVICES, Selection.of(namespace)).items());
  }

  /** Empty when there is none. Throws {@link Refusal} and {@link Unreachable}. */
  public Optional<ObjectNode> object(ResourceType type, ObjectKey key) throws InterruptedException {
    return read(new Key(type, key), () -> single(type, key)).stream().findFirst();
  }

  private List<ObjectNode> single(ResourceType type, ObjectKey key) {
    return client.find(type, key).stream().toList();
  }

  private List<ObjectNode> read(Key key, Supplier<List<ObjectNode>> request) throws InterruptedException {
    try {
      var answer = retry(request);
      synchronized (remembered) {
        remembered.put(key, answer);
      }
      return answer;
    } catch (Unreachable silence) {
      return known(key).orElseThrow(() -> silence);
    } catch (Refusal refusal) {
      if (refusal.code() < SERVER_ERRORS) {
        throw refusal;
      }
      return known(key).orElseThrow(() -> refusal); // it has lost its store, and knows less than we do
    }
  }

  private Optional<List<ObjectNode>> known(Key key) {
    synchronized (remembered) {
      return Optional.ofNullable(remembered.get(key));
    }
  }

  private static List<ObjectNode> retry(Supplier<List<ObjectNode>> request) throws InterruptedException {
    for (var pause : PATIENCE) {
      try {
        return request.get();
      } catch (Refusal refusal) {
        if (refusal.reason() != Reason.FORBIDDEN) {
          throw refusal;
        }
        Thread.sleep(pause);
      }
    }
    return request.get();
  }
}
