package dev.keelson.orchestrator.cel.cost;

import java.util.List;
import java.util.Optional;

/**
 * A function call in an expression.
 *
 * @param function as the language names it; operators are {@code _+_} and the like
 * @param self of {@code self.function()}
 */
record Call(String function, Optional<Operand> self, List<Operand> arguments) {
  /**
   * What it costs, without its arguments.
   *
   * @param size of the result, where it is known
   */
  record Estimate(Range cost, Optional<Range> size) {
    static Estimate of(Range cost) {
      return new Estimate(cost, Optional.empty());
    }

    static Estimate of(Range cost, Range size) {
      return new Estimate(cost, Optional.of(size));
    }
  }

  Operand argument(int index) {
    return arguments.get(index);
  }

  /** The first one, {@code self} among them. */
  Operand first() {
    return self.orElseGet(arguments::getFirst);
  }

  Range size(int index) {
    return arguments.get(index).size();
  }
}
