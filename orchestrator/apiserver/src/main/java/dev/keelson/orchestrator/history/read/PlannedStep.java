package dev.keelson.orchestrator.history.read;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.history.ChangeRecord.Summary;
import dev.keelson.orchestrator.history.undo.Step;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A step as clients see it.
 *
 * @param changes that it undoes, newest first, or the version that it restores
 * @param apiVersion without the group; the client writes through it
 */
record PlannedStep(List<Version> changes, String apiVersion, Step step) {
  /** Objects are created in their original order, which has satisfied their dependencies once. */
  static final Comparator<PlannedStep> ORDER = Comparator.comparing((PlannedStep planned) -> planned.step.action())
      .thenComparingLong(planned -> planned.original().map(Summary::created).orElse(0L))
      .thenComparingLong(planned -> planned.original().map(Summary::revision)
          .orElseGet(() -> -planned.changes.getLast().revision()));

  static PlannedStep none(List<Version> changes, String reason) {
    return new PlannedStep(changes, changes.getFirst().summary().version(), Step.none(reason));
  }

  private Optional<Summary> original() {
    return changes.getLast().change().flatMap(change -> change.replaced());
  }

  ObjectNode json() {
    var json = JsonNodeFactory.instance.objectNode();
    json.set("object",
        changes.getFirst().json().retain("group", "resource", "kind", "namespace", "name").put("version", apiVersion));
    json.put("action", step.action().name().toLowerCase(Locale.ROOT));
    json.putArray("changes").addAll(changes.stream().map(Version::json).toList());
    step.live().ifPresent(object -> json.set("live", served(object)));
    step.result().ifPresent(object -> json.set("result", served(object)));
    step.conflicts().forEach(json.putArray("conflicts")::add);
    step.warnings().forEach(json.putArray("warnings")::add);
    return json;
  }

  /** An update without managedFields keeps those of the object. */
  private ObjectNode served(ObjectNode object) {
    var copy = Metadata.shallowCopy(object);
    ApiObject.of(copy).editMetadata().removeManagedFields();
    return copy.put("apiVersion", new GroupVersion(changes.getFirst().object().group(), apiVersion).toString())
        .put("kind", changes.getFirst().summary().kind());
  }
}
