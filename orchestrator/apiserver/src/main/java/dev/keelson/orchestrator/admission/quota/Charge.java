package dev.keelson.orchestrator.admission.quota;

import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.types.core.v1.ResourceQuota;
import java.util.HashSet;

/** How much of one quota a write uses. */
record Charge(Review review, Amounts usage) {
  /**
   * Returns a copy of the quota with the usage added, or the quota itself if it limits none of these resources. Rejects
   * the write if it would exceed the quota.
   */
  ResourceQuota applyTo(ResourceQuota quota) {
    var hard = Amounts.of(quota.status().hard());
    var used = Amounts.of(quota.status().used());
    var requested = usage.only(hard.names());
    if (requested.isEmpty()) {
      return quota;
    }
    var sum = used.plus(requested);
    var exceeded = new HashSet<>(requested.names());
    exceeded.removeIf(name -> sum.get(name).compareTo(hard.get(name)) <= 0);
    // A status reports what has happened already: refusing it would free nothing, and would block its controller.
    if (!exceeded.isEmpty() && !review.subject().subresource().equals("status")) {
      throw review.forbidden("exceeded quota: %s, requested: %s, used: %s, limited: %s".formatted(quota.name(),
          requested.only(exceeded).text(), used.only(exceeded).text(), hard.only(exceeded).text()));
    }
    var charged = quota.copy();
    charged.editStatus().setUsed(sum.byName());
    return charged;
  }
}
