package dev.keelson.orchestrator.scheduler.plugin;

import java.util.List;

/**
 * The plugins for the pods of one {@code schedulerName}.
 *
 * @param filters the filters in order; the first rejection counts
 * @param nodesPercent percentageOfNodesToScore; 0 adapts it to the size of the cluster
 */
public record Profile(String schedulerName, List<Filter> filters, List<WeightedScore> scores, int nodesPercent,
    boolean preempts) {
  public Profile {
    filters = List.copyOf(filters);
    scores = List.copyOf(scores);
  }

  public record WeightedScore(Score score, int weight) {}
}
