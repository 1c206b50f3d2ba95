package dev.keelson.orchestrator.cel.cost;

import static dev.keelson.orchestrator.cel.cost.Units.CHARACTER;

import dev.keelson.orchestrator.cel.cost.Call.Estimate;

/** The cost of CEL's own functions (cel-go's checker/cost). */
final class StandardCalls {
  private static final int UTF_8_MAX = 4;

  private StandardCalls() {}

  static Estimate of(String overload, Call call) {
    return switch (overload) {
      case "string_to_bytes" -> Estimate.of(call.size(0).times(CHARACTER),
          new Range(call.size(0).least(), call.size(0).times(Range.exactly(UTF_8_MAX)).most()));
      case "bytes_to_string" -> Estimate.of(call.size(0).times(CHARACTER),
          new Range(call.size(0).least() / UTF_8_MAX, call.size(0).most()));
      case "starts_with_string", "ends_with_string" -> Estimate.of(call.size(0).times(CHARACTER));
      case "in_list" -> Estimate.of(call.size(1));
      case "list_sets_contains_list", "list_sets_intersects_list" -> Estimate.of(pairs(call).plus(Range.ONE));
      case "list_sets_equivalent_list" -> Estimate.of(pairs(call).plus(pairs(call)).plus(Range.ONE));
      case "matches_string" -> Estimate.of(KubernetesCalls.match(call.first().size(), call.size(0)));
      case "contains_string" ->
          Estimate.of(call.first().size().times(CHARACTER).times(call.size(0).times(CHARACTER)));
      case "add_list" -> Estimate.of(Range.ONE, call.size(0).plus(call.size(1)));
      case "add_string", "add_bytes" -> {
        var size = call.size(0).plus(call.size(1));
        yield Estimate.of(size.times(CHARACTER), size);
      }
      case "less_string", "greater_string", "less_equals_string", "greater_equals_string", "less_bytes",
          "greater_bytes", "less_equals_bytes", "greater_equals_bytes", "equals", "not_equals" -> {
        long shorter = Math.min(call.size(0).most(), call.size(1).most());
        yield Estimate.of(new Range(Math.min(shorter, 1), shorter).times(CHARACTER));
      }
      default -> Estimate.of(Range.ONE);
    };
  }

  /** Returns the cost of comparing all pairs of items. */
  private static Range pairs(Call call) {
    return call.size(0).times(call.size(1));
  }
}
