package dev.keelson.orchestrator.history.read;

import dev.keelson.orchestrator.history.ChangeRecord;
import dev.keelson.orchestrator.history.ChangeRecord.Operation;
import dev.keelson.orchestrator.history.HistoryLog.Entry;
import java.util.Comparator;
import java.util.regex.Pattern;

/** Classifies recorded changes. */
final class Changes {
  static final Comparator<Entry> OLDEST_FIRST = Comparator.comparingLong(entry -> entry.change().revision());

  private static final Pattern CONTROLLERS =
      Pattern.compile("system:(apiserver$|kube-|node:|serviceaccount:kube-system:)");

  private Changes() {}

  /** Whether somebody other than the control plane and the nodes made the change. */
  static boolean isByPerson(Entry entry) {
    return !CONTROLLERS.matcher(entry.change().author().user()).lookingAt();
  }

  /** Whether the change requested or completed a deletion. */
  static boolean deletes(Entry entry) {
    return entry.change().operation() == Operation.DELETE || requestsDeletion(entry);
  }

  /** Whether the change began a deletion, as opposed to removing a finalizer or completing it. */
  static boolean requestsDeletion(Entry entry) {
    return requestsDeletion(entry.change());
  }

  static boolean requestsDeletion(ChangeRecord change) {
    return (change.operation() == Operation.DELETE || change.result().terminating())
        && change.replaced().filter(old -> !old.terminating()).isPresent();
  }
}
