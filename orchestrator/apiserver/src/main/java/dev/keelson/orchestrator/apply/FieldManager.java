package dev.keelson.orchestrator.apply;

import dev.keelson.base.GoQuote;
import java.util.Comparator;

/**
 * The identity of a field manager.
 *
 * @param apiVersion empty for an apply, because an applier is the same manager in every version
 */
record FieldManager(String name, Operation operation, String apiVersion, String subresource) {
  /** The order of conflicts in messages. */
  static final Comparator<FieldManager> ORDER = Comparator.comparing(FieldManager::name)
      .thenComparing(manager -> manager.operation().text())
      .thenComparing(FieldManager::apiVersion)
      .thenComparing(FieldManager::subresource);

  static FieldManager of(Writer writer, Operation operation) {
    return of(writer.name(), operation, writer.apiVersion(), writer.subresource());
  }

  static FieldManager of(String name, Operation operation, String apiVersion, String subresource) {
    return new FieldManager(name, operation, operation == Operation.APPLY ? "" : apiVersion, subresource);
  }

  /** Formats the manager for messages: {@code "probe" with subresource "status" using v1}. */
  String shown() {
    return GoQuote.quote(name)
        + (subresource.isEmpty() ? "" : " with subresource " + GoQuote.quote(subresource))
        + (operation == Operation.UPDATE ? " using " + apiVersion : "");
  }
}
