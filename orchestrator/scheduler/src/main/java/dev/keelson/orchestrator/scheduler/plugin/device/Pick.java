package dev.keelson.orchestrator.scheduler.plugin.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.scheduler.snapshot.device.Device;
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
 * @param consumed of the capacities of a shareable device; empty for others
 */
record Pick(Request request, Device device, Map<String, Quantity> consumed) {
  /** Empty if the device lacks a requested capacity, or its policy does not allow the amount. */
  static Optional<Pick> of(Request request, Device device) {
    var capacities = device.fields().path("capacity");
    var wanted = request.fields().path("capacity").path("requests");
    if (!wanted.propertyStream().allMatch(each -> capacities.has(each.getKey()))) {
      return Optional.empty();
    }
    var consumed = new TreeMap<String, Quantity>();
    for (var capacity : capacities.properties()) {
      var total = quantity(capacity.getValue().path("value")).orElse(Quantity.ZERO);
      var policy = capacity.getValue().path("requestPolicy");
      var asked = quantity(wanted.path(capacity.getKey()));
      var amount = asked.isEmpty() ? Optional.of(quantity(policy.path("default")).orElse(total))
          : roundedUp(asked.get(), policy);
      if (amount.isEmpty() || amount.get().compareTo(total) > 0) {
        return Optional.empty();
      }
      consumed.put(capacity.getKey(), amount.get());
    }
    return Optional.of(new Pick(request, device, device.isShareable() ? consumed : Map.of()));
  }

  /** The least amount that the policy allows and that covers the request. */
  private static Optional<Quantity> roundedUp(Quantity asked, JsonNode policy) {
    if (!policy.path("validValues").isEmpty()) {
      return policy.path("validValues").valueStream().flatMap(value -> quantity(value).stream())
          .filter(value -> value.compareTo(asked) >= 0).min(Comparator.naturalOrder());
    }
    var range = policy.path("validRange");
    var min = quantity(range.path("min")).orElse(Quantity.ZERO);
    var amount = asked.compareTo(min) <= 0 ? min : quantity(range.path("step")).map(Quantity::amount)
        .filter(step -> step.signum() > 0)
        .map(step -> asked.minus(min).amount().divide(step, 0, RoundingMode.UP).multiply(step).add(min.amount()))
        .map(sum -> new Quantity(sum, asked.form())).orElse(asked);
    return Optional.of(amount).filter(_ -> amount.compareTo(quantity(range.path("max")).orElse(amount)) <= 0);
  }

  private static Optional<Quantity> quantity(JsonNode value) {
    return value.isMissingNode() || value.isNull() ? Optional.empty() : Optional.of(Quantity.parse(value.asText()));
  }

  /** Whether the claim's constraints allow this device beside those that the claim has already. */
  boolean goesWith(List<Pick> others, JsonNode constraints) {
    if (!device.isShareable() && others.stream().anyMatch(other -> other.device.id().equals(device.id()))) {
      return false;
    }
    return constraints.valueStream().filter(request::isSubjectTo).allMatch(constraint -> {
      boolean match = constraint.has("matchAttribute");
      var name = constraint.path(match ? "matchAttribute" : "distinctAttribute").asText();
      var own = device.attribute(name);
      return !own.isMissingNode() && others.stream().filter(other -> other.request.isSubjectTo(constraint))
          .allMatch(other -> other.device.attribute(name).equals(own) == match);
    });
  }
}
