package dev.keelson.orchestrator.admission.limitrange;

import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.LimitRange;
import dev.keelson.orchestrator.types.core.v1.LimitRangeItem;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.ArrayList;
import java.util.List;

/** Checks a pod or claim against the items of a LimitRange. */
final class LimitBounds {
  private LimitBounds() {}

  static List<String> podViolations(LimitRange range, Pod pod) {
    var spec = pod.spec();
    var violations = new ArrayList<String>();
    for (var item : range.spec().limits()) {
      switch (item.type()) {
        case "Container" -> {
          spec.containers().forEach(each -> violations.addAll(container(item, each)));
          spec.initContainers().forEach(each -> violations.addAll(container(item, each)));
        }
        case "Pod" -> violations.addAll(
            all(item, new Bound("Pod", PodAmounts.bareRequests(spec), PodAmounts.bareLimits(spec))));
        default -> { }
      }
    }
    return violations;
  }

  static List<String> claimViolations(LimitRange range, PersistentVolumeClaim claim) {
    var type = "PersistentVolumeClaim";
    var violations = new ArrayList<String>();
    var bound = new Bound(type, Amounts.of(claim.spec().resources().requests()), Amounts.NONE);
    for (var item : range.spec().limits()) {
      if (item.type().equals(type)) {
        Amounts.of(item.min()).byName().forEach((name, min) -> bound.min(name, min).ifPresent(violations::add));
        Amounts.of(item.max()).byName().forEach((name, max) -> bound.maxRequest(name, max).ifPresent(violations::add));
      }
    }
    return violations;
  }

  private static List<String> container(LimitRangeItem item, Container container) {
    return all(item, new Bound("Container", PodAmounts.requestsOf(container), PodAmounts.limitsOf(container)));
  }

  private static List<String> all(LimitRangeItem item, Bound bound) {
    var violations = new ArrayList<String>();
    Amounts.of(item.min()).byName().forEach((name, min) -> bound.min(name, min).ifPresent(violations::add));
    Amounts.of(item.max()).byName().forEach((name, max) -> bound.max(name, max).ifPresent(violations::add));
    Amounts.of(item.maxLimitRequestRatio()).byName().forEach((name, ratio) ->
        bound.ratio(name, ratio).ifPresent(violations::add));
    return violations;
  }
}
