package dev.keelson.store;

import dev.keelson.store.command.Command;
import dev.keelson.store.command.Operation;
import dev.keelson.store.command.Refusal;
import dev.keelson.store.command.Reply;
import dev.keelson.store.mvcc.RangeExecutor;
import dev.keelson.store.mvcc.ResultBudget;
import dev.keelson.store.mvcc.TxnBranches;
import java.util.List;

/** Executes a transaction without writes on an image. It needs no log entry and no lock. */
final class ReadOnlyTxn {
  private ReadOnlyTxn() {}

  static Reply evaluate(StateImage image, Command.Txn txn) {
    long current = image.state().revision();
    var path = TxnBranches.decide(txn, image.keysAt(0));
    var refusal = path.rangeRefusal(current, image.state().compactedTo());
    if (refusal.isPresent()) {
      return new Reply.Refused(current, refusal.get());
    }
    var budget = new ResultBudget();
    var reply = new Reply.Txn(current, path.succeeded(), replies(image, path, budget));
    return budget.exceeded() ? new Reply.Refused(current, new Refusal.ResponseTooLarge(false)) : reply;
  }

  private static List<Reply> replies(StateImage image, TxnBranches path, ResultBudget budget) {
    return path.steps().stream().map(step -> switch (step) {
      case TxnBranches.Step.Do(var operation) -> range(image, operation, budget);
      case TxnBranches.Step.Enter(var nested) -> new Reply.Txn(0, nested.succeeded(), replies(image, nested, budget));
    }).toList();
  }

  private static Reply range(StateImage image, Operation operation, ResultBudget budget) {
    if (operation instanceof Operation.Range(var query)) {
      return new Reply.Range(
          RangeExecutor.executeInMemory(image.keysAt(query.revision()), query, image.state().revision(), budget));
    }
    throw new IllegalArgumentException("not a read: " + operation);
  }
}
