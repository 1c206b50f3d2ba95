package dev.keelson.orchestrator.cel.cost;

import java.util.List;
import java.util.Optional;

/**
 * A function call in an expression.
 *
 * @param function the name in CEL, such as {@code _+_} for an operator
 * @param self the receiver in {@code self.function()}
 */
record Call(String function, Optional<Operand> self, List<Operand> arguments) {
  /** The cost of a call without its arguments, and the size of its result if that is known. */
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

  /** Returns the receiver, or the first argument if there is none. */
  Operand first() {
    return self.orElseGet(arguments::getFirst);
  }

  Range size(int index) {
    return arguments.get(index).size();
  }
}
