package dev.keelson.orchestrator.scheduler.plugin.topology;

import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.Preparation;
import dev.keelson.orchestrator.scheduler.plugin.Score;
import dev.keelson.orchestrator.scheduler.plugin.Scores;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/** Places pods near other pods or away from them, as either side requests it. */
public final class InterPodAffinity implements Filter, Score {
  /** The default hardPodAffinityWeight. */
  public static final int HARD_WEIGHT = 1;

  private final int hardWeight;
  private final boolean scoresExistingPods;

  /** @param hardWeight the score for matching the required affinity of an existing pod */
  public InterPodAffinity(int hardWeight, boolean scoresExistingPods) {
    this.hardWeight = hardWeight;
    this.scoresExistingPods = scoresExistingPods;
  }

  @Override
  public String name() {
    return "InterPodAffinity";
  }

  @Override
  public Preparation prepare(PodInfo pod, Snapshot snapshot) {
    var terms = pod.constraints().pods();
    var noTerms = terms.required().isEmpty() && terms.forbidden().isEmpty() && snapshot.affinityPodCount() == 0;
    // Nominated pods are added to nodes during the check, and may bring their own terms.
    return noTerms && snapshot.nominated().isEmpty()
        ? new Preparation.Skip()
        : new Preparation.PerNode(AffinityCheck.of(pod, snapshot));
  }

  @Override
  public boolean mayHelp(PodInfo pod, Change change) {
    return switch (change) {
      case Change.NodeAdded _, Change.PodItselfChanged _ -> true;
      case Change.NodeChanged(var before, var after) -> !before.labels().equals(after.labels());
      case Change.PodPlaced(var other) -> isWanted(pod, other);
      case Change.PodChanged(var before, var after) -> !before.id().labels().equals(after.id().labels());
      case Change.PodGone(var other) -> mayHaveBlocked(pod, other);
      case Change.NodeRemoved _, Change.VolumesChanged _, Change.DevicesChanged _ -> false;
    };
  }

  /** Whether the other pod may match a required term. Namespace labels are unknown here, and assumed to match. */
  private static boolean isWanted(PodInfo pod, PodInfo other) {
    return pod.constraints().pods().required().stream().anyMatch(
        term -> term.namespaceSelector().isPresent() || term.matches(other, _ -> other.id().labels()));
  }

  private static boolean mayHaveBlocked(PodInfo pod, PodInfo other) {
    return !other.constraints().pods().forbidden().isEmpty() || pod.constraints().pods().forbidden().stream().anyMatch(
        term -> term.namespaceSelector().isPresent() || term.matches(other, _ -> other.id().labels()));
  }

  @Override
  public long[] of(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot) {
    var own = pod.constraints().pods();
    var hasPreferences = !own.preferred().isEmpty() || !own.avoided().isEmpty();
    if (!hasPreferences && (snapshot.affinityPodCount() == 0 || !scoresExistingPods)) {
      return Scores.skip();
    }
    var weights = new AffinityWeights(pod, snapshot.cluster());
    for (var node : snapshot.nodes()) {
      if (hasPreferences) {
        node.pods().forEach(other -> weights.addOwn(node, other));
      }
      node.affinityPods().forEach(other -> weights.addTheirs(node, other, hardWeight, scoresExistingPods));
    }
    return weights.counts().isEmpty() ? Scores.skip() : normalized(Scores.each(feasible, weights.counts()::at));
  }

  private static long[] normalized(long[] scores) {
    var min = LongStream.of(scores).min().orElse(0);
    var max = LongStream.of(scores).max().orElse(0);
    return Arrays.stream(scores)
        .map(score -> max == min ? 0 : (long) (Score.MAX_SCORE * ((double) (score - min) / (max - min)))).toArray();
  }
}
