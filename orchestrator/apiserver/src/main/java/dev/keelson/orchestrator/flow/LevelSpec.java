package dev.keelson.orchestrator.flow;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.OptionalInt;

/**
 * The spec of a PriorityLevelConfiguration.
 *
 * @param borrowingPercent empty for no limit
 * @param queues 0 if requests are rejected instead of queued
 */
record LevelSpec(boolean exempt, int shares, int lendablePercent, OptionalInt borrowingPercent, int queues,
    int handSize, int queueLengthLimit) {
  /** The mandatory levels, until their objects have been read. */
  static final LevelSpec EXEMPT = new LevelSpec(true, 0, 0, OptionalInt.empty(), 0, 0, 0);
  static final LevelSpec CATCH_ALL = new LevelSpec(false, 5, 0, OptionalInt.empty(), 0, 0, 0);

  /** More than validation allows. */
  private static final int HAND_MAX = 16;

  /** Values are clamped, because earlier versions stored them without a check. */
  static LevelSpec of(JsonNode spec) {
    boolean exempt = spec.path("type").asText().equals("Exempt");
    var limits = spec.path(exempt ? "exempt" : "limited");
    var borrowing = limits.path("borrowingLimitPercent");
    var queuing = limits.path("limitResponse").path("queuing");
    return new LevelSpec(exempt, Math.max(0, limits.path("nominalConcurrencyShares").asInt()),
        Math.clamp(limits.path("lendablePercent").asInt(), 0, 100),
        borrowing.isNumber() ? OptionalInt.of(Math.max(0, borrowing.asInt())) : OptionalInt.empty(),
        queuing.path("queues").asInt(), Math.min(HAND_MAX, queuing.path("handSize").asInt()),
        queuing.path("queueLengthLimit").asInt());
  }
}
