package dev.keelson.orchestrator.scheduler.plugin.device;

import dev.keelson.orchestrator.scheduler.snapshot.device.PoolDevice;
import dev.keelson.orchestrator.types.resource.v1.CapacityRequestPolicy;
import dev.keelson.orchestrator.types.resource.v1.DeviceConstraint;
import dev.keelson.orchestrator.value.Quantity;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A device for a request.
 *
 * @param consumed the capacity taken from a shareable device; empty for other devices
 */
record Pick(Request request, PoolDevice device, Map<String, Quantity> consumed) {
  /** Returns the pick; empty if the device lacks a requested capacity, or its policy does not allow the amount. */
  static Optional<Pick> of(Request request, PoolDevice device) {
    var capacities = device.fields().capacity();
    var wanted = request.fields().capacity().requests();
    if (!capacities.keySet().containsAll(wanted.keySet())) {
      return Optional.empty();
    }
    var consumed = new TreeMap<String, Quantity>();
    for (var capacity : capacities.entrySet()) {
      var total = capacity.getValue().value();
      var policy = capacity.getValue().requestPolicy();
      var requested = wanted.find(capacity.getKey());
      var amount = requested.isEmpty() ? Optional.of(policy.defaultValue().orElse(total))
          : roundedUp(requested.get(), policy);
      if (amount.isEmpty() || amount.get().compareTo(total) > 0) {
        return Optional.empty();
      }
      consumed.put(capacity.getKey(), amount.get());
    }
    return Optional.of(new Pick(request, device, device.isShareable() ? consumed : Map.of()));
  }

  /** The least amount that the policy allows and that covers the request. */
  private static Optional<Quantity> roundedUp(Quantity requested, CapacityRequestPolicy policy) {
    if (!policy.validValues().isEmpty()) {
      return policy.validValues().stream().filter(value -> value.compareTo(requested) >= 0)
          .min(Comparator.naturalOrder());
    }
    var range = policy.validRange();
    var min = range.min().orElse(Quantity.ZERO);
    var amount = requested.compareTo(min) <= 0 ? min : range.step().map(Quantity::amount)
        .filter(step -> step.signum() > 0)
        .map(step -> requested.minus(min).amount().divide(step, 0, RoundingMode.UP).multiply(step).add(min.amount()))
        .map(sum -> new Quantity(sum, requested.form())).orElse(requested);
    return Optional.of(amount).filter(_ -> amount.compareTo(range.max().orElse(amount)) <= 0);
  }

  /** Whether the claim's constraints allow this device beside those that the claim has already. */
  boolean isCompatibleWith(List<Pick> others, List<DeviceConstraint> constraints) {
    if (!device.isShareable() && others.stream().anyMatch(other -> other.device.id().equals(device.id()))) {
      return false;
    }
    return constraints.stream().filter(constraint -> request.isAmong(constraint.requests())).allMatch(constraint -> {
      boolean match = constraint.hasMatchAttribute();
      var name = constraint.matchAttribute().or(constraint::distinctAttribute).orElse("");
      var own = device.attribute(name);
      return own.isPresent() && others.stream().filter(other -> other.request.isAmong(constraint.requests()))
          .allMatch(other -> other.device.attribute(name).equals(own) == match);
    });
  }
}
