package dev.keelson.orchestrator.controller.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.types.apps.v1.ControllerRevision;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.value.Trees;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Decides which revision a set needs now, and whether to create it. A function of the set and its revisions. */
sealed interface HistoryPlan {
  /** The newest revision has the set's template. */
  record Keep(ControllerRevision newest) implements HistoryPlan {}

  /** The set has gone back to an old template, which becomes the newest again. */
  record Renumber(ControllerRevision old, long number) implements HistoryPlan {}

  /** The set has a template that it never had. */
  record Create(ControllerRevision revision) implements HistoryPlan {}

  /** The same limit as upstream, which leaves room for a dash and a hash in the name. */
  int PREFIX_CHARACTERS_MAX = 223;

  Comparator<ControllerRevision> BY_NUMBER =
      Comparator.comparingLong(ControllerRevision::revision).thenComparing(ControllerRevision::name);

  /** Plans for a set. {@code collisions} is the number of hash collisions so far. */
  static HistoryPlan of(RevisionOwner set, List<ControllerRevision> revisions, int collisions, Naming naming) {
    var sorted = revisions.stream().sorted(BY_NUMBER).toList();
    var data = RevisionData.of(set.template());
    var equal = sorted.stream().filter(revision -> hasData(revision, data)).toList();
    if (equal.isEmpty()) {
      return new Create(revision(set, data, next(sorted), collisions, naming));
    }
    return equal.getLast().equals(sorted.getLast())
        ? new Keep(sorted.getLast())
        : new Renumber(equal.getLast(), next(sorted));
  }

  private static long next(List<ControllerRevision> sorted) {
    return sorted.isEmpty() ? 1 : sorted.getLast().revision() + 1;
  }

  /** Whether a revision has the same template, even if another controller serialized it differently. */
  static boolean hasData(ControllerRevision revision, JsonNode data) {
    return Trees.same(RevisionData.of(RevisionData.template(revision)), data);
  }

  private static ControllerRevision revision(
      RevisionOwner set, JsonNode data, long number, int collisions, Naming naming) {
    var hash = naming.hash(set.template(), data, collisions);
    var prefix = set.object().name();
    var metadata = ObjectMeta.empty()
        .setName(prefix.substring(0, Math.min(prefix.length(), PREFIX_CHARACTERS_MAX)) + "-" + hash)
        .setNamespace(set.object().namespace())
        .setLabels(set.template().metadata().labels())
        .setAnnotations(set.object().metadata().annotations())
        .setOwnerReferences(List.of(OwnerReferences.controlledBy(set.object())));
    metadata.editLabels().put(naming.label(), hash);
    return ControllerRevision.create().setMetadata(metadata.omitEmpty()).setData(data).setRevision(number);
  }

  /**
   * Returns the oldest unused revisions above the limit.
   *
   * @param live the names of the revisions that pods or the status refer to
   */
  static List<ControllerRevision> surplus(List<ControllerRevision> revisions, Set<String> live, int limit) {
    var unused = revisions.stream().filter(revision -> !live.contains(revision.name())).sorted(BY_NUMBER).toList();
    return unused.subList(0, Math.max(unused.size() - limit, 0));
  }
}
