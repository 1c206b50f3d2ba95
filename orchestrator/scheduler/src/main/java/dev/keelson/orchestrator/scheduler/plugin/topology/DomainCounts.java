package dev.keelson.orchestrator.scheduler.plugin.topology;

import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.SpreadRule;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The number of matching pods in each topology domain. Only the thread of one scheduling attempt uses an instance. */
final class DomainCounts {
  private final SpreadRule rule;
  private final PodInfo pod;
  private final PodCounter counter;

  /** The count per domain. Every domain with an eligible node has an entry, even if it is 0. */
  private final Map<String, Integer> counts;

  /** The cached minimum of {@code counts}; null if it must be recomputed. */
  private @Nullable Integer globalMin;

  private DomainCounts(SpreadRule rule, PodInfo pod, PodCounter counter, Map<String, Integer> counts) {
    this.rule = rule;
    this.pod = pod;
    this.counter = counter;
    this.counts = counts;
  }

  static DomainCounts none(SpreadRule rule, PodInfo pod) {
    return new DomainCounts(rule, pod, new PodCounter(rule, pod), new HashMap<>());
  }

  DomainCounts copy() {
    return new DomainCounts(rule, pod, counter, new HashMap<>(counts));
  }

  SpreadRule rule() {
    return rule;
  }

  void add(NodeInfo node, int sign) {
    var domain = node.facts().labels().get(rule.topologyKey());
    if (domain == null || !rule.includes(node.facts(), pod)) {
      return;
    }
    counts.merge(domain, sign * counter.on(node), Integer::sum);
    globalMin = null;
  }

  boolean wouldExceedSkew(String domain) {
    var self = rule.selector().isPresent() && rule.selector().get().matches(pod.id().labels()) ? 1 : 0;
    // Computed as long, because the minimum is Integer.MAX_VALUE if there is no domain.
    return (long) counts.getOrDefault(domain, 0) + self - globalMin() > rule.skewMax();
  }

  String describe(String domain) {
    return "Matching pods: " + counts.getOrDefault(domain, 0) + " in " + rule.topologyKey() + "=" + domain
        + ", global minimum " + globalMin() + ", maxSkew " + rule.skewMax();
  }

  private int globalMin() {
    var known = globalMin;
    if (known == null) {
      known = counts.size() < rule.minDomains() && rule.minDomains() > 1
          ? 0 : counts.values().stream().mapToInt(Integer::intValue).min().orElse(Integer.MAX_VALUE);
      globalMin = known;
    }
    return known;
  }
}
