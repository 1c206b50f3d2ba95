package dev.keelson.orchestrator.types;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.view.ValueType;
import java.util.List;

/**
 * A kind and its view, such as {@code Pod.TYPE}.
 *
 * @param group empty for the core group
 * @param plural the name of its resource; meaningless for a kind that has none, such as Scale
 */
public record ObjectType<T extends ApiObject>(
    String group, String version, String plural, String kind, ValueType<T> values) {
  public String apiVersion() {
    return group.isEmpty() ? version : group + "/" + version;
  }

  public T view(JsonNode json) {
    return values.read(json);
  }

  public List<T> views(List<? extends JsonNode> trees) {
    return trees.stream().map(this::view).toList();
  }

  /** A new object that has only apiVersion and kind. */
  public T create() {
    return view(JsonNodeFactory.instance.objectNode()
        .put(ApiObject.API_VERSION_FIELD, apiVersion()).put(ApiObject.KIND_FIELD, kind));
  }

  /** Returns the form used in messages, such as {@code deployments.apps}. */
  @Override
  public String toString() {
    return group.isEmpty() ? plural : plural + "." + group;
  }
}
