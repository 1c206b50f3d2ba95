package dev.keelson.store.apply;

import dev.keelson.store.command.Command;
import dev.keelson.store.command.Refusal;
import dev.keelson.store.command.Reply;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.model.KeyValue;
import dev.keelson.store.model.Limits;
import dev.keelson.store.mvcc.ResultBudget;
import dev.keelson.store.mvcc.Version;
import dev.keelson.store.mvcc.Versions;
import java.util.ArrayList;
import java.util.List;

/** Executes a {@code DeleteRange}, alone or inside a transaction. No precondition can refuse it. */
final class DeleteApplier {
  private DeleteApplier() {}

  static Reply delete(Draft draft, Command.DeleteRange delete, boolean replyWanted) {
    var next = new NextRevision(draft);
    var budget = new ResultBudget();
    Reply reply = delete(draft, next, delete, replyWanted, budget);
    next.finish();
    return budget.exceeded() ? new Reply.Refused(draft.revision(), new Refusal.ResponseTooLarge(true)) : reply;
  }

  static Reply delete(
      Draft draft, NextRevision next, Command.DeleteRange delete, boolean replyWanted, ResultBudget budget) {
    var previous = new ArrayList<KeyValue>();
    long deleted = delete.range().isSingle()
        ? deleteKey(draft, next, delete.range().from(), previous)
        : deleteRange(draft, next, delete.range(), delete.previous() && replyWanted, previous, budget);
    return new Reply.DeleteRange(next.replyRevision(), deleted, delete.previous() ? previous : List.of());
  }

  static long deleteKey(Draft draft, NextRevision next, Bytes key, List<KeyValue> previous) {
    Version old = draft.newest().get(key);
    if (old == null) {
      return 0;
    }
    next.delete(old);
    draft.pendingKeys().delete(key, next.revision(), next.lastSub());
    previous.add(old.kv());
    return 1;
  }

  /** Deleted values are only kept if the client wants them back; the batch with the deletions is outside the heap. */
  private static long deleteRange(Draft draft, NextRevision next, KeyRange range, boolean keep,
      List<KeyValue> previous, ResultBudget budget) {
    long deleted = 0;
    var keys = new ArrayList<Bytes>();
    int firstSub = next.lastSub() + 1;
    try (Versions versions = draft.newest().scan(range)) {
      for (Version old = versions.next(); old != null; old = versions.next()) {
        next.delete(old);
        deleted++;
        if (keys.size() < Limits.DELETED_KEYS_TRACKED_MAX) {
          keys.add(old.key());
        }
        if (keep && budget.take(old.kv())) {
          previous.add(old.kv());
        }
      }
    }
    recordDeletions(draft, next, range, keys, deleted, firstSub);
    return deleted;
  }

  private static void recordDeletions(Draft draft, NextRevision next, KeyRange range, List<Bytes> keys, long deleted,
      int firstSub) {
    if (deleted > keys.size()) {
      draft.pendingKeys().erase(range, next.revision(), next.lastSub());
      return;
    }
    for (int i = 0; i < keys.size(); i++) {
      draft.pendingKeys().delete(keys.get(i), next.revision(), firstSub + i);
    }
  }
}
