package dev.keelson.store.mvcc;

import dev.keelson.store.command.Command;
import dev.keelson.store.command.Operation;
import dev.keelson.store.command.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The branches that a transaction takes. They are chosen completely before it runs: nested compares do not see what the
 * transaction itself writes.
 */
public record TxnBranches(boolean succeeded, List<Step> steps) {
  /** An operation of the branch that is taken. */
  public sealed interface Step {
    record Do(Operation operation) implements Step {}

    record Enter(TxnBranches path) implements Step {}
  }

  public TxnBranches {
    steps = List.copyOf(steps);
  }

  public static TxnBranches decide(Command.Txn txn, KeySpace keys) {
    boolean succeeded = CompareEvaluator.holds(txn.compares(), keys);
    List<Operation> taken = succeeded ? txn.success() : txn.failure();
    return new TxnBranches(succeeded, taken.stream().map(operation -> step(operation, keys)).toList());
  }

  private static Step step(Operation operation, KeySpace keys) {
    return operation instanceof Operation.Nested(var nested)
        ? new Step.Enter(decide(nested, keys))
        : new Step.Do(operation);
  }

  /** Returns the operations of the chosen branches in order, including those of nested transactions. */
  public Stream<Operation> operations() {
    return steps.stream().flatMap(step -> switch (step) {
      case Step.Do(var operation) -> Stream.of(operation);
      case Step.Enter(var path) -> path.operations();
    });
  }

  /** Returns the first refusal that {@code check} gives for one of the operations. */
  public Optional<Refusal> firstRefusal(Function<Operation, Optional<Refusal>> check) {
    return operations().map(check).flatMap(Optional::stream).findFirst();
  }

  /**
   * Returns the refusal for the first range with an unreadable revision. Inside a transaction, only 0 means "current",
   * so a negative revision is older than any compaction (etcd 3.4: -5 is refused even before the first one).
   */
  public Optional<Refusal> rangeRefusal(long current, long compactedTo) {
    return firstRefusal(operation -> operation instanceof Operation.Range(var query) && query.revision() != 0
        ? RangeExecutor.refusal(query.revision(), current, compactedTo)
        : Optional.empty());
  }
}
