package dev.keelson.orchestrator.apply;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.apply.fieldpath.FieldSet;
import dev.keelson.orchestrator.apply.typed.Comparison;
import dev.keelson.orchestrator.apply.typed.Extraction;
import dev.keelson.orchestrator.apply.typed.TypeValidation;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.value.Trees;
import java.util.Map;
import java.util.Optional;

/**
 * Maintains kubectl's annotation with the last configuration of a client-side apply. It allows switching between
 * client-side and server-side apply without conflicts (apimachinery's lastAppliedManager and lastAppliedUpdater); for
 * kubectl only.
 */
final class LastApplied {
  private static final String ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration";
  private static final String KUBECTL = "kubectl";

  private static final JsonMapper JSON = JsonMapper.builder()
      .enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
      .build();

  private LastApplied() {}

  /** Whether all conflicts are about fields that were set by client-side apply and not changed since. */
  static boolean allows(Conflicts conflicts, ObjectNode live, StructShape shape, Writer writer) {
    if (!writer.name().equals(KUBECTL)) {
      return false;
    }
    return read(live)
        .filter(applied -> ApiObject.of(applied).apiVersion().equals(writer.apiVersion()))
        .filter(applied -> TypeValidation.errors(applied, shape).isEmpty())
        .map(applied -> conflicts.fields().difference(unchanged(applied, live, shape)).isEmpty())
        .orElse(false);
  }

  /** Sets the annotation to the configuration just applied, if the object has the annotation. */
  static void renew(ObjectNode object, ObjectNode desired, Writer writer) {
    if (!writer.name().equals(KUBECTL) || text(object).isEmpty()) {
      return;
    }
    var applied = desired.deepCopy();
    ApiObject.of(applied).metadata().annotations().remove(ANNOTATION);
    var annotations = ApiObject.of(object).metadata().annotations();
    var text = sorted(applied) + "\n";
    annotations.put(ANNOTATION, bytes(annotations) + text.length() > Limits.ANNOTATIONS_BYTES_MAX ? "" : text);
  }

  private static FieldSet unchanged(ObjectNode applied, ObjectNode live, StructShape shape) {
    var changes = Comparison.of(applied, live, shape);
    return Extraction.of(applied, shape).difference(changes.written()).difference(changes.removed());
  }

  private static Optional<ObjectNode> read(ObjectNode live) {
    try {
      return JSON.readTree(text(live)) instanceof ObjectNode applied && !Trees.deeperThan(applied, Limits.DEPTH_MAX)
          ? Optional.of(applied)
          : Optional.empty();
    } catch (JsonProcessingException notOurs) {
      return Optional.empty();
    }
  }

  private static String text(JsonNode object) {
    return ApiObject.of(object).annotation(ANNOTATION);
  }

  private static String sorted(JsonNode node) {
    try {
      return JSON.writeValueAsString(node);
    } catch (JsonProcessingException impossible) {
      throw new IllegalStateException("a tree that was read cannot be written", impossible);
    }
  }

  private static int bytes(Map<String, String> annotations) {
    return annotations.entrySet().stream()
        .filter(annotation -> !annotation.getKey().equals(ANNOTATION))
        .mapToInt(annotation -> annotation.getKey().length() + annotation.getValue().length())
        .sum();
  }
}
