package dev.keelson.orchestrator.scheduler.plugin;

import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;

/** Arithmetic that several scores share. */
public final class Scores {
  private Scores() {}

  public static long[] skip() {
    return new long[0];
  }

  public static long[] each(List<NodeInfo> nodes, ToLongFunction<NodeInfo> score) {
    var scores = new long[nodes.size()];
    for (var i = 0; i < scores.length; i++) {
      scores[i] = score.applyAsLong(nodes.get(i));
    }
    return scores;
  }

  /** Scales the scores in place, so that the highest becomes {@link Score#MAX_SCORE}. */
  public static long[] normalize(long[] scores) {
    var max = Arrays.stream(scores).max().orElse(0);
    if (max > 0) {
      for (var i = 0; i < scores.length; i++) {
        scores[i] = Score.MAX_SCORE * scores[i] / max;
      }
    }
    return scores;
  }

  /** Scales and inverts the scores in place: 0 becomes {@link Score#MAX_SCORE}, and the highest becomes 0. */
  public static long[] normalizeReversed(long[] scores) {
    normalize(scores);
    for (var i = 0; i < scores.length; i++) {
      scores[i] = Score.MAX_SCORE - scores[i];
    }
    return scores;
  }
}
