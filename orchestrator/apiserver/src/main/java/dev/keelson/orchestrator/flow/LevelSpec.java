package dev.keelson.orchestrator.flow;

import dev.keelson.orchestrator.types.flowcontrol.v1.LimitedPriorityLevelConfiguration;
import dev.keelson.orchestrator.types.flowcontrol.v1.PriorityLevelConfigurationSpec;
import java.util.OptionalInt;

/**
 * The spec of a PriorityLevelConfiguration.
 *
 * @param borrowingPercent empty for no limit
 * @param queues 0 if requests are rejected instead of queued
 */
record LevelSpec(boolean exempt, int shares, int lendablePercent, OptionalInt borrowingPercent, int queues,
    int handSize, int queueLengthLimit) {
  /** The specs of the mandatory levels until their objects have been read. */
  static final LevelSpec EXEMPT = new LevelSpec(true, 0, 0, OptionalInt.empty(), 0, 0, 0);
  static final LevelSpec CATCH_ALL = new LevelSpec(false, 5, 0, OptionalInt.empty(), 0, 0, 0);

  /** The cap on the hand size; higher than validation allows. */
  private static final int HAND_MAX = 16;

  /** Values are clamped, because earlier versions stored them without a check. */
  static LevelSpec of(PriorityLevelConfigurationSpec spec) {
    boolean exempt = spec.type().equals("Exempt");
    // An exempt level has a subset of the fields of a limited one.
    var limits = exempt ? LimitedPriorityLevelConfiguration.of(spec.exempt().json()) : spec.limited();
    var borrowing = limits.borrowingLimitPercent();
    var queuing = limits.limitResponse().queuing();
    return new LevelSpec(exempt, Math.max(0, limits.nominalConcurrencyShares().orElse(0)),
        Math.clamp(limits.lendablePercent().orElse(0), 0, 100),
        borrowing.isPresent() ? OptionalInt.of(Math.max(0, borrowing.getAsInt())) : OptionalInt.empty(),
        queuing.queues(), Math.min(HAND_MAX, queuing.handSize()),
        queuing.queueLengthLimit());
  }
}
