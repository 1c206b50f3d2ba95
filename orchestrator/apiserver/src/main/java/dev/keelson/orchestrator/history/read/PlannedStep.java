package dev.keelson.orchestrator.history.read;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.history.ChangeRecord.Summary;
import dev.keelson.orchestrator.history.ObjectName;
import dev.keelson.orchestrator.history.undo.Step;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A step of an undo plan, as clients see it.
 *
 * @param changes the changes that it undoes, newest first, or the version that it restores
 * @param apiVersion the API version, without the group, through which the client writes
 */
record PlannedStep(List<Version> changes, String apiVersion, Step step) {
  /** Resources to create first: admission looks them up, and they may be newer than the objects that name them. */
  private static final Set<String> PREREQUISITES = Set.of("serviceaccounts", "roles.rbac.authorization.k8s.io");
  /** Other objects are created in their original order, which has satisfied their dependencies once. */
  static final Comparator<PlannedStep> ORDER = Comparator.comparing((PlannedStep planned) -> planned.step.action())
      .thenComparing(planned -> PREREQUISITES.contains(planned.object().qualified()) == planned.deletes())
      .thenComparingLong(planned -> planned.original().map(Summary::created).orElse(0L))
      .thenComparingLong(planned -> planned.original().map(Summary::revision)
          .orElseGet(() -> -planned.changes.getLast().revision()));

  static PlannedStep none(List<Version> changes, String reason) {
    return new PlannedStep(changes, changes.getFirst().summary().version(), Step.none(reason));
  }

  /** Marks a deletion as conflicting if the object of a conflicting step, which clients skip, refers to its target. */
  static List<PlannedStep> protectReferenced(List<PlannedStep> plan) {
    var users = new HashMap<String, String>();
    plan.stream().filter(planned -> !planned.step.conflicts().isEmpty()).forEach(planned ->
        planned.step.live().stream().flatMap(PlannedStep::references).forEach(name ->
            users.putIfAbsent(name, planned.changes.getFirst().summary().kind() + " " + planned.object().name())));
    return plan.stream().map(planned -> Optional.ofNullable(users.get(planned.object().name()))
        .filter(_ -> planned.deletes() && planned.step.conflicts().isEmpty())
        .map(user -> planned.step.withConflicts(List.of(user + ", which has a conflict, may still need it.")))
        .map(held -> new PlannedStep(planned.changes, planned.apiVersion, held)).orElse(planned)).toList();
  }

  /** By the API's conventions, a reference is a field such as name or secretName. */
  private static Stream<String> references(JsonNode node) {
    return node.isArray() ? node.valueStream().flatMap(PlannedStep::references)
        : node.propertyStream().filter(field -> !field.getKey().equals(ApiObject.METADATA_FIELD))
            .flatMap(field -> field.getKey().equals("name") || field.getKey().endsWith("Name")
                ? Stream.of(field.getValue().asText()) : references(field.getValue()));
  }

  private ObjectName object() {
    return changes.getFirst().object();
  }

  private boolean deletes() {
    return step.action() == Step.Action.DELETE;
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

  /** Returns a copy in the served version, without managedFields, so that an update keeps the stored ones. */
  private ObjectNode served(ObjectNode object) {
    var copy = Metadata.shallowCopy(object);
    ApiObject.of(copy).editMetadata().removeManagedFields();
    return copy.put("apiVersion", new GroupVersion(object().group(), apiVersion).toString())
        .put("kind", changes.getFirst().summary().kind());
  }
}
