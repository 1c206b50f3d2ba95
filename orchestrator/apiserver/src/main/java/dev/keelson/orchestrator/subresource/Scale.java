package dev.keelson.orchestrator.subresource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.Rules;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusals;
import java.util.List;
import java.util.function.ObjLongConsumer;

/** Reads and changes the number of replicas of any scalable object (autoscaling/v1 Scale). */
public final class Scale {
  private static final List<String> METADATA =
      List.of("name", "namespace", "uid", "resourceVersion", "creationTimestamp");

  private Scale() {}

  /** Of a built-in kind. */
  public static ObjectNode of(ObjectNode object) {
    return of(object, selector(object.path("spec").path("selector"), object.path("kind").asText("")));
  }

  /**
   * Of an object that has its numbers where built-in kinds have them.
   *
   * @param selector of the pods; may be empty
   */
  public static ObjectNode of(ObjectNode object, String selector) {
    var scale = JsonNodeFactory.instance.objectNode().put("kind", "Scale").put("apiVersion", "autoscaling/v1");
    var metadata = scale.putObject("metadata");
    METADATA.forEach(field -> {
      var value = object.path("metadata").get(field);
      if (value != null) {
        metadata.set(field, value);
      }
    });
    var spec = scale.putObject("spec");
    long wanted = object.path("spec").path("replicas").asLong(0);
    if (wanted != 0) {
      spec.put("replicas", wanted);
    }
    var status = scale.putObject("status").put("replicas", object.path("status").path("replicas").asLong(0));
    if (!selector.isEmpty()) {
      status.put("selector", selector);
    }
    return scale;
  }

  /** Refuses invalid metadata too, as Kubernetes does, although it has no effect here. */
  public static void check(ObjectNode scale, boolean namespaced, Release release) {
    var rules = KindRules.of(value -> Values.notNegative(value.at("spec", "replicas")));
    var errors = Rules.of(release).create(rules, namespaced, scale);
    if (!errors.isEmpty() && release.atLeast(Release.V1_33)) {
      throw Refusals.invalid("autoscaling", "Scale", scale.path("metadata").path("name").asText(""), errors);
    }
  }

  /** Replication controllers have plain labels where the others have a selector. */
  private static String selector(JsonNode selector, String kind) {
    if (!selector.isObject()) {
      return "";
    }
    return (kind.equals("ReplicationController") ? LabelSelector.ofLabels(selector) : LabelSelector.of(selector))
        .toString();
  }

  /**
   * The object with as many replicas as the scale wants, and the version that it names as seen.
   *
   * @throws dev.keelson.orchestrator.status.Refusal 422 when the number is none
   */
  public static ObjectNode applied(ObjectNode object, ObjectNode scale) {
    return applied(object, scale, (scaled, replicas) -> scaled.withObjectProperty("spec").put("replicas", replicas));
  }

  /**
   * As the other, for an object that has its number elsewhere.
   *
   * @param setting writes the number where the object has it
   */
  public static ObjectNode applied(
      ObjectNode object, ObjectNode scale, ObjLongConsumer<ObjectNode> setting) {
    var name = object.path("metadata").path("name").asText("");
    long replicas = scale.path("spec").path("replicas").asLong(0);
    if (replicas < 0) {
      throw Refusals.invalid("autoscaling", "Scale", name, List.of(FieldError.invalid(
          "spec.replicas", scale.path("spec").path("replicas"), "must be greater than or equal to 0")));
    }
    var scaled = object.deepCopy();
    setting.accept(scaled, replicas);
    var metadata = scaled.withObjectProperty("metadata");
    var seen = scale.path("metadata").path("resourceVersion").asText("");
    if (!seen.isEmpty()) {
      metadata.put("resourceVersion", seen);
    }
    var uid = scale.path("metadata").path("uid").asText("");
    if (!uid.isEmpty()) {
      metadata.put("uid", uid);
    }
    return scaled;
  }
}
