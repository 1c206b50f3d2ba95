package dev.keelson.agent.pod.environment;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.sample.UnsupportedApi;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ListResult;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/** An API that has what a test puts there, and can be away. */
public final class FakeApi extends UnsupportedApi {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Bodies that were posted to subresources. */
  public final List<ObjectNode> posted = new ArrayList<>();

  /** The answers to them, in order. */
  public final Deque<ObjectNode> answers = new ArrayDeque<>();

  /** Requests to be refused before the next is served. */
  public final Deque<Reason> refusals = new ArrayDeque<>();

  /** How many requests have arrived. */
  public final AtomicInteger requests = new AtomicInteger();
  private final Map<String, Map<ObjectKey, ObjectNode>> objects = new TreeMap<>();
  private boolean away;
  private String generated = "";

  /** JSON with single quotes. */
  public static ObjectNode json(String text) {
    try {
      return (ObjectNode) JSON.readTree(text.replace('\'', '"'));
    } catch (JsonProcessingException wrong) {
      throw new IllegalArgumentException(text, wrong);
    }
  }

  public FakeApi with(ResourceType type, String object) {
    var node = json(object);
    of(type).put(ObjectKey.of(node), node);
    return this;
  }

  public FakeApi without(ResourceType type, String namespace, String name) {
    of(type).remove(new ObjectKey(namespace, name));
    return this;
  }

  /** Who creates something without a name is given what is there under this one. */
  public FakeApi naming(String name) {
    generated = name;
    return this;
  }

  public void away(boolean now) {
    away = now;
  }

  private Map<ObjectKey, ObjectNode> of(ResourceType type) {
    return objects.computeIfAbsent(type.toString(), _ -> new TreeMap<>());
  }

  private void arrive() {
    requests.incrementAndGet();
    if (away) {
      throw new Unreachable("nobody answers", new IOException("away"));
    }
    if (!refusals.isEmpty()) {
      throw new Refusal(refusals.pop(), "refused");
    }
  }

  @Override
  public ObjectNode get(ResourceType type, ObjectKey key) {
    arrive();
    var found = of(type).get(key);
    if (found == null) {
      throw new Refusal(Reason.NOT_FOUND, type + " \"" + key.name() + "\" not found");
    }
    return found.deepCopy();
  }

  @Override
  public ListResult list(ResourceType type, Selection selection) {
    arrive();
    return new ListResult(of(type).entrySet().stream()
        .filter(each -> each.getKey().namespace().equals(selection.namespace()))
        .map(each -> each.getValue().deepCopy()).toList(), "1");
  }

  @Override
  public ObjectNode post(ResourceType type, ObjectKey key, String subresource, ObjectNode body) {
    arrive();
    posted.add(body);
    return answers.size() > 1 ? answers.pop() : answers.getFirst();
  }

  @Override
  public ObjectNode create(ResourceType type, String namespace, ObjectNode object) {
    arrive();
    if (!generated.isEmpty() && !object.path("metadata").has("name")) {
      return get(type, new ObjectKey(namespace, generated));
    }
    if (of(type).putIfAbsent(ObjectKey.of(object), object) != null) {
      throw new Refusal(Reason.ALREADY_EXISTS, "it is there");
    }
    return object;
  }

  @Override
  public void delete(ResourceType type, ObjectKey key, Deletion deletion) {
    arrive();
    if (of(type).remove(key) == null) {
      throw new Refusal(Reason.NOT_FOUND, "it is not there");
    }
  }
}
