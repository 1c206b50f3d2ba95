package dev.keelson.agent.eviction;

import static java.util.Objects.requireNonNull;

import dev.keelson.agent.node.machine.Resource;
import dev.keelson.base.GoDuration;
import dev.keelson.orchestrator.types.kubelet.v1beta1.KubeletConfiguration;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * When pods are evicted, and how much time they get to stop.
 *
 * @param softGrace the grace period of each signal, as it was given
 * @param reclaim the minimum reclaim of each signal
 * @param podGraceMaxSeconds limits the grace period of a pod in a soft eviction; negative for no limit
 * @param transition how long a pressure condition stays after the shortage has ended
 */
public record EvictionPolicy(List<Threshold> hard, List<Threshold> soft, Map<Resource, Duration> softGrace,
    Map<Resource, Amount> reclaim, int podGraceMaxSeconds, Duration transition) {
  /** Returns all thresholds, hard ones first, each with its grace period and minimum reclaim. */
  List<Threshold> thresholds() {
    return Stream.concat(hard.stream().map(threshold -> complete(threshold, Duration.ZERO)),
        soft.stream().map(threshold -> complete(threshold, requireNonNull(softGrace.get(threshold.resource())))))
        .toList();
  }

  private Threshold complete(Threshold threshold, Duration grace) {
    var resource = threshold.resource();
    return new Threshold(resource, threshold.minimum(), grace, reclaim.getOrDefault(resource, Amount.ZERO));
  }

  /** Returns the longest grace period of a pod that is evicted because of the threshold. */
  Duration podGraceMax(Threshold threshold) {
    return !threshold.isSoft() ? Duration.ZERO
        : Duration.ofSeconds(podGraceMaxSeconds < 0 ? Integer.MAX_VALUE : podGraceMaxSeconds);
  }

  /** Adds the fields of kubelet's configuration. */
  public void describe(KubeletConfiguration config) {
    hard.forEach(each -> config.editEvictionHard().put(Threshold.signal(each.resource()), each.minimum().text()));
    soft.forEach(each -> config.editEvictionSoft().put(Threshold.signal(each.resource()), each.minimum().text()));
    softGrace.forEach((resource, grace) ->
        config.editEvictionSoftGracePeriod().put(Threshold.signal(resource), GoDuration.format(grace)));
    reclaim.forEach(
        (resource, amount) -> config.editEvictionMinimumReclaim().put(Threshold.signal(resource), amount.text()));
    config.setEvictionMaxPodGracePeriod(podGraceMaxSeconds)
        .setEvictionPressureTransitionPeriod(GoDuration.format(transition));
  }
}
