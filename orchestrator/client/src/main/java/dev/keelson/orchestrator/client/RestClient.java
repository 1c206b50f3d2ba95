package dev.keelson.orchestrator.client;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.Transport.Request;
import dev.keelson.orchestrator.client.Transport.Response;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.meta.v1.ListMeta;
import dev.keelson.orchestrator.types.meta.v1.Status;
import dev.keelson.orchestrator.value.Trees;
import dev.keelson.orchestrator.value.frozen.FrozenTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** An {@link ApiClient} that sends JSON over any transport. */
public final class RestClient implements ApiClient {
  /** Jackson would copy its table of member names for each response with a new one, as in managedFields. */
  private static final ObjectMapper JSON =
      new ObjectMapper(new JsonFactoryBuilder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build());
  private static final String JSON_TYPE = "application/json";

  /** The same page size as kubectl's. */
  private static final int PAGE_OBJECTS_MAX = 500;

  /** The size of the first page of CRDs, which often have hundreds of kilobytes each. */
  private static final int FIRST_CRD_PAGE_SIZE = 20;

  /** The target size of a page. Parsed objects take ten times as much memory. */
  private static final long PAGE_BYTES = 2 << 20;

  private final Transport transport;

  public RestClient(Transport transport) {
    this.transport = transport;
  }

  @Override
  public ObjectNode get(ResourceType type, ObjectKey key) {
    return send(Request.get(type.path(key)));
  }

  @Override
  public ObjectNode read(String path) {
    return send(Request.get(path));
  }

  @Override
  public ListResult list(ResourceType type, Selection selection) {
    return list(type, selection, _ -> { });
  }

  @Override
  public ListResult list(ResourceType type, Selection selection, Consumer<ObjectNode> trimming) {
    return listAllPages(type, selection, Request::get, object -> {
      trimming.accept(object);
      return object;
    });
  }

  @Override
  public ListResult listForCache(ResourceType type, Selection selection, UnaryOperator<ObjectNode> toCached) {
    return listAllPages(type, selection, Request::getShared, toCached);
  }

  private ListResult listAllPages(
      ResourceType type, Selection selection, Function<String, Request> get, UnaryOperator<ObjectNode> toKept) {
    var items = new ArrayList<ObjectNode>();
    var token = "";
    // Other resources fit into one page in most clusters, and further pages cost the server more.
    long limit = type.plural().equals("customresourcedefinitions") ? FIRST_CRD_PAGE_SIZE : PAGE_OBJECTS_MAX;
    while (true) {
      var request = get.apply(type.path(selection.namespace()) + "?limit=" + limit
          + (token.isEmpty() ? "" : "&continue=" + encode(token)) + selectors(selection));
      var response = transport.send(request);
      var shared = response.document().filter(list -> request.takesSharedTrees() && isShared(list));
      var page = shared.orElseGet(() -> object(response));
      for (var item : page.path("items")) {
        items.add(toKept.apply(shared.isPresent() ? (ObjectNode) item : withTypeMeta(type, (ObjectNode) item)));
      }
      var metadata = ListMeta.of(page.path("metadata"));
      token = metadata.continueValue();
      if (token.isEmpty()) {
        return new ListResult(items, metadata.resourceVersion());
      }
      if (shared.isEmpty()) {
        limit = Math.clamp(PAGE_BYTES * page.path("items").size() / response.body().length, 1, PAGE_OBJECTS_MAX);
      }
    }
  }

  private static boolean isShared(ObjectNode list) {
    return FrozenTrees.isFrozen(list.path("items").path(0));
  }

  @Override
  public ObjectNode create(ResourceType type, String namespace, ObjectNode object) {
    return send(new Request("POST", type.path(namespace), JSON_TYPE, bytes(withTypeMeta(type, object))));
  }

  @Override
  public ObjectNode update(ResourceType type, ObjectNode object) {
    return send(new Request("PUT", type.path(ObjectKey.of(object)), JSON_TYPE, bytes(withTypeMeta(type, object))));
  }

  @Override
  public <T extends ApiObject> T updateInBatch(ObjectType<T> type, T object) {
    var resource = ResourceType.of(type);
    var target = resource.path(ObjectKey.of(object)) + "?" + IN_BATCH + "=true";
    return type.view(send(new Request("PUT", target, JSON_TYPE, bytes(withTypeMeta(resource, object.tree())))));
  }

  @Override
  public ObjectNode updateStatus(ResourceType type, ObjectNode object) {
    return put(type, ObjectKey.of(object), "status", withTypeMeta(type, object));
  }

  @Override
  public ObjectNode put(ResourceType type, ObjectKey key, String subresource, ObjectNode body) {
    return send(new Request("PUT", type.path(key) + "/" + subresource, JSON_TYPE, bytes(body)));
  }

  @Override
  public ObjectNode post(ResourceType type, ObjectKey key, String subresource, ObjectNode body) {
    return send(new Request("POST", type.path(key) + "/" + subresource, JSON_TYPE, bytes(body)));
  }

  @Override
  public ObjectNode patch(ResourceType type, ObjectKey key, Patch patch) {
    return send(patchRequest(type, key, patch));
  }

  @Override
  public void sendPatch(ResourceType type, ObjectKey key, Patch patch) {
    var response = transport.send(patchRequest(type, key, patch));
    if (response.status() >= 300 || response.body().length == 0 || response.body()[0] != '{') {
      var _ = object(response);
    }
  }

  private static Request patchRequest(ResourceType type, ObjectKey key, Patch patch) {
    var target = type.path(key) + (patch.subresource().isEmpty() ? "" : "/" + patch.subresource())
        + (patch.query().isEmpty() ? "" : "?" + patch.query());
    return new Request("PATCH", target, patch.contentType(), bytes(patch.body()));
  }

  @Override
  public void delete(ResourceType type, ObjectKey key, Deletion deletion) {
    send(new Request("DELETE", type.path(key), JSON_TYPE, bytes(deletion.body().json())));
  }

  @Override
  public ChangeStream watch(ResourceType type, Selection selection, String resourceVersion) {
    var target = type.path(selection.namespace()) + "?watch=true&allowWatchBookmarks=true&resourceVersion="
        + resourceVersion + selectors(selection);
    var stream = transport.open(Request.get(target));
    if (stream.changes().isPresent()) {
      return stream.changes().get();
    }
    var lines = new LineStream(stream.body(), JSON.readerFor(ObjectNode.class));
    if (stream.status() != 200) {
      try (lines) {
        throw StatusReader.read(stream.status(), lines.readStatus());
      }
    }
    return lines;
  }

  /** Posts to a path that is not a resource. */
  public ObjectNode post(String path, JsonNode body) {
    return send(new Request("POST", path, JSON_TYPE, bytes(body)));
  }

  /** Sends a request with options that the other methods lack. */
  public ObjectNode send(Request request) {
    return object(transport.send(request));
  }

  private static ObjectNode object(Response response) {
    var body = response.document().map(TreeNormalizer::copy).orElseGet(() -> parse(response.status(), response.body()));
    if (response.status() >= 300) {
      throw StatusReader.read(response.status(), Status.of(body));
    }
    return body;
  }

  private static ObjectNode parse(int status, byte[] body) {
    try {
      return JSON.readTree(body) instanceof ObjectNode object ? object : noObject(status, body);
    } catch (IOException _) {
      return noObject(status, body);
    }
  }

  /** Handles a body that is not a JSON object, such as the error page of a proxy. */
  private static ObjectNode noObject(int status, byte[] body) {
    if (status < 300) {
      throw new Unreachable("the server's response is not a JSON object", new IOException(text(body)));
    }
    return Status.empty().setMessage(text(body).strip()).tree();
  }

  private static String text(byte[] body) {
    return new String(body, StandardCharsets.UTF_8);
  }

  /** Sets apiVersion and kind, which list items lack and request bodies may lack. */
  private static ObjectNode withTypeMeta(ResourceType type, ObjectNode object) {
    var own = FrozenTrees.isFrozen(object) ? Trees.shallowCopy(object) : object;
    return own.put("apiVersion", type.apiVersion()).put("kind", type.kind());
  }

  private static String selectors(Selection selection) {
    var parts = List.of(parameter("labelSelector", selection.labels()), parameter("fieldSelector", selection.fields()));
    return String.join("", parts);
  }

  private static String parameter(String name, String value) {
    return value.isEmpty() ? "" : "&" + name + "=" + encode(value);
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private static byte[] bytes(JsonNode body) {
    try {
      return JSON.writeValueAsBytes(body);
    } catch (IOException broken) {
      throw new UncheckedIOException("failed to encode the request as JSON", broken);
    }
  }
}
