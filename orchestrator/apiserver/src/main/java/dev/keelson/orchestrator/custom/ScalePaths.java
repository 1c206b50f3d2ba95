package dev.keelson.orchestrator.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceSubresourceScale;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and writes a custom resource at the paths of its scale subresource, such as {@code .spec.replicas}. */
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

  public boolean hasDesired(ObjectNode object) {
    return !at(object, scale.specReplicasPath()).isMissingNode();
  }

  public String desiredPath() {
    return scale.specReplicasPath();
  }

  /** Returns an error for each value that a Scale cannot hold. */
  List<FieldError> errors(JsonNode object) {
    var selector = scale.labelSelectorPath().filter(path -> !at(object, path).isMissingNode())
        .filter(path -> !at(object, path).isTextual()).map(path -> FieldError.invalid(path, "", "must be a string"));
    return Stream.of(replicasError(object, scale.specReplicasPath()), replicasError(object, scale.statusReplicasPath()),
        selector).flatMap(Optional::stream).toList();
  }

  private static Optional<FieldError> replicasError(JsonNode object, String path) {
    var value = at(object, path);
    if (value.isMissingNode()) {
      return Optional.empty();
    }
    if (!value.canConvertToExactIntegral()) {
      return Optional.of(FieldError.invalid(path, value, "must be an integer"));
    }
    if (value.doubleValue() < 0) {
      return Optional.of(FieldError.invalid(path, value, "should be a non-negative integer"));
    }
    return value.canConvertToInt() ? Optional.empty()
        : Optional.of(FieldError.invalid(path, value, "should be less than or equal to " + Integer.MAX_VALUE));
  }

  public long current(ObjectNode object) {
    return at(object, scale.statusReplicasPath()).asLong();
  }

  /** Returns the label selector; empty if there is none. */
  public String selector(ObjectNode object) {
    return scale.labelSelectorPath().map(path -> at(object, path).asText("")).orElse("");
  }

  public List<String> replicasSteps() {
    return steps(scale.specReplicasPath());
  }

  public void scale(ObjectNode object, long replicas) {
    var steps = replicasSteps();
    var parent = object;
    for (var step : steps.subList(0, steps.size() - 1)) {
      parent = parent.withObjectProperty(step);
    }
    parent.put(steps.getLast(), replicas);
  }
}
