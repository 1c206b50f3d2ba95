package dev.keelson.orchestrator.apply;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.apply.typed.Changes;
import dev.keelson.orchestrator.apply.typed.Comparison;
import dev.keelson.orchestrator.status.Refusal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The changes of one write, with the paths of any version. One request's thread uses an instance. */
final class VersionedChanges {
  private final Changes own;
  private final List<ObjectNode> beforeAndAfter;
  private final Writer writer;
  private final Map<String, Changes> byVersion = new HashMap<>();

  /** @param own the changes in the writer's version */
  VersionedChanges(Changes own, ObjectNode before, ObjectNode after, Writer writer) {
    this.own = own;
    this.beforeAndAfter = List.of(before, after);
    this.writer = writer;
  }

  /** Returns the changes in a version. Converts at most once for each version, and throws if that fails. */
  Changes in(String apiVersion) {
    var shape = writer.conversion().shape(apiVersion);
    if (shape.isEmpty() || own.isEmpty() || beforeAndAfter.getFirst().isEmpty()) {
      return own;
    }
    return byVersion.computeIfAbsent(apiVersion, _ -> {
      var converted = writer.conversion().convert(beforeAndAfter, apiVersion);
      return Comparison.of(converted.getFirst(), converted.getLast(), shape.get()).without(writer.ignored());
    });
  }

  /** Like {@link #in}, but falls back to the writer's paths, so that a failed conversion does not fail the write. */
  Changes inOrOwn(String apiVersion) {
    try {
      return in(apiVersion);
    } catch (Refusal _) {
      byVersion.put(apiVersion, own);
      return own;
    }
  }
}
