package dev.keelson.orchestrator.registry;

import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.Keys;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.Trait;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.Stored;
import dev.keelson.orchestrator.storage.Swap;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.value.frozen.FrozenTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stores objects as JSON under {@code /registry/RESOURCE/NAMESPACE/NAME}, like Kubernetes. The resourceVersion is the
 * revision of the key, so it is not part of the JSON. Thread-safe.
 */
public final class StoredObjects implements ObjectRegistry {
  static final String ROOT = "/registry/";
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final long HOUR_SECONDS = 3_600;

  private final ObjectStore store;
  private final Resource resource;
  private final ChangeLog log;
  /** Whether a stale object was ever read. Until then, no-op updates skip a second read. */
  private volatile boolean hasStale;

  public StoredObjects(ObjectStore store, Resource resource, ChangeLog log) {
    this.store = store;
    this.resource = resource;
    this.log = log;
  }

  /** Returns the key prefix of a resource, which ends with a slash. */
  public static String prefix(Resource resource) {
    return ROOT + resource.place().path() + "/";
  }

  public static String key(Resource resource, String namespace, String name) {
    return prefix(resource) + (resource.namespaced() ? namespace + "/" : "") + name;
  }

  private String key(ObjectNode object) {
    return key(resource, Metadata.namespace(object), Metadata.name(object));
  }

  @Override
  public Optional<ObjectNode> find(String namespace, String name) {
    var found = store.get(key(resource, namespace, name)).object();
    if (found.filter(Stored::isStale).isPresent()) {
      hasStale = true;
    }
    return found.map(StoredObjects::tree);
  }

  @Override
  public boolean isStale(ObjectNode old) {
    return hasStale && store.get(key(old)).object().filter(Stored::isStale).isPresent();
  }

  @Override
  public ObjectNode create(ObjectNode object, Author author) {
    return put(object, Optional.empty(), author)
        .orElseThrow(() -> Refusals.alreadyExists(resource.group(), resource.plural(), Metadata.name(object)));
  }

  @Override
  public Optional<ObjectNode> replace(ObjectNode object, ObjectNode old, Author author) {
    return put(object, Optional.of(old), author);
  }

  private Optional<ObjectNode> put(ObjectNode object, Optional<ObjectNode> old, Author author) {
    var key = key(old.orElse(object));
    var value = bytes(object);
    requireReadable(value);
    long expected = old.map(StoredObjects::revision).orElse(0L);
    var change = new ChangeLog.Change(resource, author, old, Optional.of(object), value.length);
    return ifWritten(object,
        log.write(change, attached -> store.replace(key, value, expected, ttlSeconds(), attached)));
  }

  @Override
  public Optional<ObjectNode> remove(ObjectNode old, Author author) {
    var change = new ChangeLog.Change(resource, author, Optional.of(old), Optional.empty(), 0);
    return ifWritten(old, log.write(change, attached -> store.delete(key(old), revision(old), attached)));
  }

  private static Optional<ObjectNode> ifWritten(ObjectNode object, Swap swap) {
    return swap instanceof Swap.Succeeded(long revision) ? Optional.of(withRevision(object, revision))
        : Optional.empty();
  }

  private long ttlSeconds() {
    return resource.has(Trait.HOUR) ? HOUR_SECONDS : 0;
  }

  private static long revision(ObjectNode object) {
    return Long.parseLong(Metadata.resourceVersion(object));
  }

  private static ObjectNode withRevision(ObjectNode object, long revision) {
    var stored = (ObjectNode) copy(Metadata.shallowCopy(object));
    ApiObject.of(stored).editMetadata().setResourceVersion(String.valueOf(revision));
    return stored;
  }

  /** A deep copy that shares the frozen parts. */
  private static JsonNode copy(JsonNode node) {
    if (!node.isContainerNode() || FrozenTrees.isFrozen(node)) {
      return node;
    }
    if (node.isArray()) {
      var items = JSON.createArrayNode();
      node.forEach(item -> items.add(copy(item)));
      return items;
    }
    var members = JSON.createObjectNode();
    node.forEachEntry((name, value) -> members.set(name, copy(value)));
    return members;
  }

  /** A stored version as a tree, with its resourceVersion. */
  public static ObjectNode tree(Stored stored) {
    try {
      if (JSON.readTree(stored.value()) instanceof ObjectNode object) {
        ApiObject.of(object).editMetadata().setResourceVersion(String.valueOf(stored.revision()));
        return object;
      }
    } catch (IOException broken) {
      throw unreadable(stored, broken);
    }
    throw unreadable(stored, null);
  }

  private static IllegalStateException unreadable(Stored stored, @Nullable Exception cause) {
    return new IllegalStateException("the value stored under " + stored.key() + " is not a JSON object", cause);
  }

  private byte[] bytes(ObjectNode object) {
    return JsonText.compact(withoutRevision(object), resource.shape());
  }

  /**
   * Rejects JSON with a key that is too long to parse, which would make every list of the resource fail. Checking
   * requests is not enough, because patches and managedFields turn values into keys.
   */
  private static void requireReadable(byte[] value) {
    if (value.length <= Keys.BYTES_MAX) {
      return;
    }
    try (var tokens = JSON.createParser(value)) {
      tokens.nextToken();
      tokens.skipChildren();
    } catch (StreamConstraintsException _) {
      throw Refusals.tooLarge("the object has a key of more than " + Keys.BYTES_MAX + " bytes: shorten it; the names of"
          + " list items, such as environment variables, also become keys, in metadata.managedFields");
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Returns a shallow copy without the resourceVersion. */
  static ObjectNode withoutRevision(ObjectNode object) {
    var bare = Metadata.shallowCopy(object);
    ApiObject.of(bare).editMetadata().removeResourceVersion();
    return bare;
  }
}
