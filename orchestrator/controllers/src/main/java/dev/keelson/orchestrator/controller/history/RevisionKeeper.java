package dev.keelson.orchestrator.controller.history;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.pods.Adoption;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.apps.v1.ControllerRevision;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Creates the current revision of a set, and deletes old ones. Thread-safe, with one worker at a time per set. */
public final class RevisionKeeper {
  /** Hash collisions are rare, so a second one in the same pass is left to the next pass. */
  private static final int ATTEMPTS_MAX = 2;

  private final ApiClient client;
  private final Lister<ControllerRevision> cached;
  private final Adoption<ControllerRevision> adoption;
  private final Naming naming;

  /**
   * The revisions of a set.
   *
   * @param all all revisions sorted by number, including {@code newest}
   * @param newest the revision with the set's current template
   * @param collisions the collision count for the set's status
   */
  public record Revisions(List<ControllerRevision> all, ControllerRevision newest, int collisions) {}

  public RevisionKeeper(ApiClient client, ObjectType<?> sets, Lister<ControllerRevision> revisions, Naming naming) {
    this.client = client;
    this.cached = revisions;
    this.adoption = new Adoption<>(client, sets, ControllerRevision.TYPE);
    this.naming = naming;
  }

  /** Returns the set's revisions, after creating or renumbering the current one if necessary. */
  public Revisions sync(RevisionOwner set) {
    var candidates = new ArrayList<>(cached.controlledBy(set.object().uid()));
    candidates.addAll(cached.orphansIn(set.object().namespace()));
    var known = adoption.claim(set.object(), LabelSelector.of(set.selector()), candidates);
    int collisions = set.collisions();
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      var plan = HistoryPlan.of(set, known, collisions + attempt, naming);
      var newest = switch (plan) {
        case HistoryPlan.Keep(var revision) -> List.of(revision);
        case HistoryPlan.Renumber(var old, var number) -> List.of(renumber(old, number));
        case HistoryPlan.Create(var revision) -> create(revision);
      };
      if (!newest.isEmpty()) {
        return revisions(known, newest.getFirst(), collisions + attempt);
      }
    }
    throw new IllegalStateException("failed to create a ControllerRevision for " + ObjectKey.of(set.object()) + ": "
        + ATTEMPTS_MAX + " name collisions in a row");
  }

  private static Revisions revisions(List<ControllerRevision> known, ControllerRevision newest, int collisions) {
    var all = new ArrayList<>(known);
    all.removeIf(revision -> revision.name().equals(newest.name()));
    all.add(newest);
    all.sort(HistoryPlan.BY_NUMBER);
    return new Revisions(List.copyOf(all), newest, collisions);
  }

  private ControllerRevision renumber(ControllerRevision old, long number) {
    return client.update(ControllerRevision.TYPE, old.copy().setRevision(number));
  }

  /** Creates a revision. Returns nothing if a revision with other content has its name. */
  private List<ControllerRevision> create(ControllerRevision revision) {
    try {
      return List.of(client.create(ControllerRevision.TYPE, revision.namespace(), revision));
    } catch (Refusal refusal) {
      if (refusal.reason() != Reason.ALREADY_EXISTS) {
        throw refusal;
      }
      var known = client.get(ControllerRevision.TYPE, ObjectKey.of(revision));
      return HistoryPlan.hasData(known, revision.data()) ? List.of(known) : List.of();
    }
  }

  /** Deletes the oldest unused revisions above the limit. */
  public void trim(Revisions revisions, Set<String> live, int limit) {
    for (var revision : HistoryPlan.surplus(revisions.all(), live, limit)) {
      client.deleteIfExists(ControllerRevision.TYPE, ObjectKey.of(revision),
          Deletion.background().ifUid(revision.uid()));
    }
  }
}
