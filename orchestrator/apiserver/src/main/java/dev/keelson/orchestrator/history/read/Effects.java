package dev.keelson.orchestrator.history.read;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.history.ChangeRecord.Operation;
import dev.keelson.orchestrator.history.HistoryKey;
import dev.keelson.orchestrator.history.HistoryLog;
import dev.keelson.orchestrator.history.HistoryLog.Entry;
import dev.keelson.orchestrator.history.undo.FieldPaths;
import dev.keelson.orchestrator.types.autoscaling.v1.Scale;
import dev.keelson.orchestrator.value.Trees;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Classifies an update by what it changed. Results are cached, since each takes two store reads. Thread-safe. */
final class Effects {
  private static final int KNOWN_MAX = 10_000;
  private static final int COMPARISONS_MAX = 100;
  /** Resources whose labels or annotations affect selection, admission or defaults. */
  private static final Set<String> LABELS_MATTER =
      Set.of("pods", "nodes", "namespaces", "persistentvolumes", "storageclasses", "ingressclasses");
  private static final FieldPaths COSMETIC_FIELDS = FieldPaths.in("", "apiVersion", "kind", "status")
      .and(FieldPaths.in("metadata", "labels", "annotations", "generation", "resourceVersion", "managedFields"))
      .and(FieldPaths.in("spec.template.metadata.annotations", "kubectl.kubernetes.io/restartedAt"));
  private static final FieldPaths REPLICAS = FieldPaths.in("spec", "replicas");

  private final Map<Span, Effect> known = new ConcurrentHashMap<>();

  enum Effect {
    /** A change of only labels or annotations, or a restart, which can reveal a problem but does not cause it. */
    NONE,
    /** Scaling to at least one replica. */
    SCALING,
    /** Any other change, or an unknown one. */
    OTHER
  }

  /** A record holds only the version before its change. The one after it is in the next record, or else live. */
  private record Span(HistoryKey change, Optional<HistoryKey> next) {}

  /** Classifies updates for one request, and limits its store reads. Store errors are thrown as {@code Refusal}. */
  final class Reader {
    private final LiveObjects live;
    private int comparisons;

    Reader(LiveObjects live) {
      this.live = live;
    }

    Effect of(Entry entry, Optional<Entry> next) {
      if (entry.change().operation() != Operation.UPDATE || LABELS_MATTER.contains(entry.key().object().resource())) {
        return Effect.OTHER;
      }
      var span = new Span(entry.key(), next.map(Entry::key));
      if (!known.containsKey(span) && comparisons++ < COMPARISONS_MAX) {
        if (known.size() >= KNOWN_MAX) {
          known.clear();
        }
        known.put(span, read(span));
      }
      return known.getOrDefault(span, Effect.OTHER);
    }

    private Effect read(Span span) {
      var log = new HistoryLog(live.store());
      var result = span.next().map(log::replaced)
          .orElseGet(() -> live.current(span.change().object()).map(Timeline.Current::object));
      return result.flatMap(after -> log.replaced(span.change()).map(before -> between(before, after)))
          .orElse(Effect.OTHER);
    }
  }

  private static Effect between(ObjectNode before, ObjectNode after) {
    if (differOnlyIn(COSMETIC_FIELDS, before, after)) {
      return Effect.NONE;
    }
    return differOnlyIn(COSMETIC_FIELDS.and(REPLICAS), before, after) && Scale.of(after).spec().replicas() > 0
        ? Effect.SCALING : Effect.OTHER;
  }

  private static boolean differOnlyIn(FieldPaths fields, ObjectNode before, ObjectNode after) {
    return Trees.same(fields.removedFrom(before), fields.removedFrom(after));
  }
}
