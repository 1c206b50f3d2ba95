package dev.keelson.orchestrator.replication;

import dev.keelson.orchestrator.volume.data.Replica;
import dev.keelson.orchestrator.volume.data.Replicas;

/** Decides what becomes of a volume's directory on a node that has no device for it. */
record StoragePlan(ReplicaPlan plan) {
  Step next() {
    var replicas = plan.replicas();
    var stored = plan.local().stored();
    var entry = replicas.copyOn(plan.node());
    var remaining = replicas.retired().stream()
        .filter(copy -> !copy.node().equals(plan.node()) || copy.endpoint().key().equals(plan.key())).toList();
    if (remaining.size() < replicas.retired().size()) {
      return Step.of(replicas.withRetired(remaining));
    }
    if (plan.is(Circumstance.RELEASED)) {
      return stored.exists() ? Step.of(Action.DELETE)
          : entry.map(_ -> Step.of(replicas.without(plan.node()))).orElse(Step.NONE);
    }
    if (entry.isEmpty()) {
      return isRetired() && replicas.isRedundant() ? discard() : Step.NONE;
    }
    if (!entry.get().exists()) {
      return create(entry.get());
    }
    if (!plan.isListed()) {
      return replaceLost();
    }
    if (plan.is(Circumstance.CANNOT_ATTACH) && replicas.isRedundant()) {
      return Step.of(plan.outdated());
    }
    if (plan.is(Circumstance.CANNOT_ATTACH) && plan.is(Circumstance.WANTED) && !plan.isCurrent()
        && !replicas.isBlank()) {
      return Step.of(Action.TURN_AWAY);
    }
    return Step.of(plan.hasForsakenWrites() ? Action.SET_ASIDE : Action.ATTACH);
  }

  private Step create(Replica entry) {
    var stored = plan.local().stored();
    if (!plan.key().isEmpty() && !stored.wasAttached() && !isRetired()) {
      var created = plan.replicas().with(entry.with(stored.endpoint(), stored.bytes()));
      // An adopted image has a file system of its own size.
      return Step.of(!plan.isCurrent() ? created
          : created.with(new Replicas.Size(Math.max(stored.bytes(), created.size().imageBytes()), stored.bytes())));
    }
    if (plan.isCurrent()) {
      return stored.exists() ? Step.of(plan.replicas(), Action.ADOPT) : missing();
    }
    return stored.exists() ? discard() : Step.of(Action.CREATE);
  }

  /** Deletes only what the record has retired, and what has no writes of its own. */
  private Step discard() {
    return Step.of(plan.replicas(),
        isRetired() && !plan.local().stored().writesAlone() ? Action.DELETE : Action.SET_ASIDE);
  }

  /** The only current copy stays in the record, because its disk may just not be mounted yet. */
  private Step replaceLost() {
    if (plan.isCurrent() && !plan.replicas().isRedundant()) {
      return missing();
    }
    return Step.of((plan.isCurrent() ? plan.outdated() : plan.replicas()).with(Replica.requested(plan.node())));
  }

  private static Step missing() {
    return Step.stuck("the only current copy is missing; mount its disk and restart the agent, or run \"keelson volumes"
        + " restore\"");
  }

  private boolean isRetired() {
    return plan.replicas().retired().stream()
        .anyMatch(copy -> copy.node().equals(plan.node()) && copy.endpoint().key().equals(plan.key()));
  }
}
