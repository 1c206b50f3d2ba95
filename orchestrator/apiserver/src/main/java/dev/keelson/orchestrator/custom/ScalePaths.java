package dev.keelson.orchestrator.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceSubresourceScale;
import java.util.List;

/** The paths of the scale's values in a custom resource, such as {@code .spec.replicas}. */
public final class ScalePaths {
  private final CustomResourceSubresourceScale scale;

  public ScalePaths(CustomResourceSubresourceScale scale) {
    this.scale = scale;
  }

  private static List<String> steps(String path) {
    return List.of(path.replaceFirst("^\\.", "").split("\\.", -1));
  }

  private static JsonNode at(JsonNode object, String path) {
    var value = object;
    for (var step : steps(path)) {
      value = value.path(step);
    }
    return value;
  }

  public long desired(ObjectNode object) {
    return at(object, scale.specReplicasPath()).asLong();
  }

  public long current(ObjectNode object) {
    return at(object, scale.statusReplicasPath()).asLong();
  }

  /** Empty when there is none. */
  public String selector(ObjectNode object) {
    return scale.labelSelectorPath().map(path -> at(object, path).asText("")).orElse("");
  }

  public List<String> replicas() {
    return steps(scale.specReplicasPath());
  }

  public void scale(ObjectNode object, long replicas) {
    var steps = replicas();
    var parent = object;
    for (var step : steps.subList(0, steps.size() - 1)) {
      parent = parent.withObjectProperty(step);
    }
    parent.put(steps.getLast(), replicas);
  }
}
