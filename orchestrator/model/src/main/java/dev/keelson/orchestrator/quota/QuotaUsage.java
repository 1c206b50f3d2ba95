package dev.keelson.orchestrator.quota;

import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.ResourceQuota;
import dev.keelson.orchestrator.value.Quantity;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Computes the total usage of a quota. */
public final class QuotaUsage {
  private static final String COUNT = "count/";

  private QuotaUsage() {}

  /**
   * The usage of everything that {@code spec.hard} limits, as far as it can be measured.
   *
   * @param objects returns the namespace's objects of a resource such as {@code deployments.apps}
   */
  public static Amounts of(ResourceQuota quota, Function<String, List<? extends ApiObject>> objects,
      DeviceClaimLookup devices, Instant now) {
    var hard = Amounts.of(quota.spec().hard()).names();
    var used = new HashMap<String, Quantity>();
    meters(hard, now, devices).forEach((resource, meter) -> {
      var covered = meter.covered(hard);
      covered.forEach(name -> used.putIfAbsent(name, Quantity.ZERO));
      if (!covered.isEmpty()) {
        objects.apply(resource).stream().filter(object -> isWithin(quota, meter, object))
            .map(object -> meter.usage(object).only(covered).byName())
            .forEach(each -> each.forEach((name, amount) -> used.merge(name, amount, Quantity::plus)));
      }
    });
    return new Amounts(used);
  }

  /** Returns when the next terminating pod stops counting. No watch event marks that moment. */
  public static Optional<Instant> nextExpiry(Collection<Pod> pods, Instant now) {
    return pods.stream().flatMap(pod -> PodMeter.countsUntil(pod).stream()).filter(end -> end.isAfter(now))
        .min(Instant::compareTo);
  }

  private static boolean isWithin(ResourceQuota quota, Meter meter, ApiObject object) {
    return Scope.of(quota).stream().allMatch(scope -> meter.matchesScope(scope, object));
  }

  private static Map<String, Meter> meters(Set<String> hard, Instant now, DeviceClaimLookup devices) {
    var resources = new LinkedHashSet<>(List.of("pods", "services", "persistentvolumeclaims", DeviceMeter.RESOURCE));
    resources.addAll(ObjectMeter.SHORT_NAMES);
    hard.stream().filter(name -> name.startsWith(COUNT)).map(name -> name.substring(COUNT.length()))
        .forEach(resources::add);
    var meters = new LinkedHashMap<String, Meter>();
    resources.forEach(resource -> meters.put(resource, Meter.of(resource, now, devices)));
    return meters;
  }
}
