package dev.keelson.raft;

import dev.keelson.base.meter.Histogram;
import java.util.List;

/**
 * The time that writes of this member's clients have spent in each stage.
 *
 * @param proposed the time from receiving a write to passing it to the leader's log
 * @param committed the further time until this member learned that a majority has it on disk
 * @param applied the further time until this member applied it and responded
 */
public record WriteStats(Histogram proposed, Histogram committed, Histogram applied) {
  private static final Histogram EMPTY = new Histogram(List.of(), List.of(0L), 0);

  public static final WriteStats NONE = new WriteStats(EMPTY, EMPTY, EMPTY);
}
