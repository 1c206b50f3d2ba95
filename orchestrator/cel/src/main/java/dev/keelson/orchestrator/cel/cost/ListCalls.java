package dev.keelson.orchestrator.cel.cost;

import dev.cel.common.ast.CelConstant;
import dev.cel.common.types.CelKind;
import dev.keelson.orchestrator.cel.cost.Call.Estimate;
import java.util.Optional;

/** The cost of the functions of CEL's lists extension (cel-go's ext/lists). */
final class ListCalls {
  private static final Range CALL = Range.exactly(Units.NEW_LIST + 1);

  private ListCalls() {}

  /** Estimates a call; empty for other functions. */
  static Optional<Estimate> of(Call call) {
    return Optional.ofNullable(switch (call.function()) {
      case "lists.range" -> copy(literal(call, 0).map(Range::exactly).orElse(Range.UNKNOWN));
      case "slice" -> copy(Range.exactly(Math.max(0,
          literal(call, 1).orElse(call.first().size().most()) - literal(call, 0).orElse(0L))));
      case "reverse" -> call.first().type().kind() == CelKind.LIST ? copy(call.first().size()) : null;
      case "flatten" -> {
        long depth = call.arguments().isEmpty() ? 1 : literal(call, 0).orElse(Long.MAX_VALUE);
        yield Estimate.of(call.first().size().times(Range.exactly(depth)).plus(CALL), call.first().size());
      }
      case "distinct", "sort", "@sortByAssociatedKeys" -> {
        var list = call.first();
        double each = list.hasItems() && list.hasTexts() ? 2 + Units.CHARACTER : 2;
        yield Estimate.of(list.size().times(list.size()).times(each).plus(CALL), list.size());
      }
      default -> null;
    });
  }

  private static Estimate copy(Range size) {
    return Estimate.of(size.plus(CALL), size);
  }

  private static Optional<Long> literal(Call call, int index) {
    return call.argument(index).literal().filter(value -> value.getKind() == CelConstant.Kind.INT64_VALUE)
        .map(value -> Math.max(0, value.int64Value()));
  }
}
