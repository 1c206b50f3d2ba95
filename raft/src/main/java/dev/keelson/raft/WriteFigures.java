package dev.keelson.raft;

import dev.keelson.base.meter.Histogram;
import java.util.List;

/**
 * How much time the writes of this member's clients have spent in each stage.
 *
 * @param proposed from when a write was received until it was passed to the leader's log
 * @param committed from there until this member learned that a majority has it on disk
 * @param applied from there until it was applied here, and answered
 */
public record WriteFigures(Histogram proposed, Histogram committed, Histogram applied) {
  private static final Histogram EMPTY = new Histogram(List.of(), List.of(0L), 0);

  public static final WriteFigures NONE = new WriteFigures(EMPTY, EMPTY, EMPTY);
}
