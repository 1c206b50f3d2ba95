package dev.keelson.orchestrator.warning;

import dev.keelson.orchestrator.rules.fields.apps.v1.StatefulSetSpecField;
import dev.keelson.orchestrator.rules.fields.batch.v1.JobSpecField;

/** Warnings about workloads, apart from their pod templates. */
public final class WorkloadWarnings {
  private WorkloadWarnings() {}

  public static void checkStatefulSet(StatefulSetSpecField spec, boolean isNew, WarningSink found) {
    for (var claim : spec.volumeClaimTemplates()) {
      // Kubernetes spells the path differently for an update.
      var resources = claim.spec().shownAs(isNew ? claim : claim.pseudoField("Spec")).resources();
      VolumeWarnings.checkClaim(resources, found);
    }
    var history = spec.revisionHistoryLimit();
    if (history.number() < 0) {
      found.add(history, "a negative value retains all historical revisions; a value >= 0 is recommended");
    }
  }

  public static void checkJob(JobSpecField spec, WarningSink found) {
    if (spec.completionMode().is("Indexed") && spec.completions().number() > 100_000
        && spec.parallelism().number() > 10_000) {
      found.add(spec, "In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than"
          + " 10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail");
    }
  }
}
