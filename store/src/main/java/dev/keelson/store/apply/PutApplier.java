package dev.keelson.store.apply;

import dev.keelson.store.command.Command;
import dev.keelson.store.command.Refusal;
import dev.keelson.store.command.Reply;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.mvcc.KeySpace;
import dev.keelson.store.mvcc.Version;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Executes a {@code Put}, alone or inside a transaction. */
final class PutApplier {
  private PutApplier() {}

  /** Reports an unknown lease before a missing key. Inside a transaction, the order is reversed. */
  static Reply put(Draft draft, Command.Put put) {
    Version old = draft.newest().get(put.key());
    var refusal = unknownLease(draft, put).or(() -> missingKey(put, old));
    if (refusal.isPresent()) {
      return new Reply.Refused(draft.revision(), refusal.get());
    }
    var next = new NextRevision(draft);
    Reply reply = put(next, put, old);
    next.finish();
    return reply;
  }

  /** Checks a put against the state before its transaction, ignoring the transaction's own changes. */
  static Optional<Refusal> refusal(Draft draft, KeySpace before, Command.Put put) {
    Optional<Refusal> missing = needsOld(put) ? missingKey(put, before.get(put.key())) : Optional.empty();
    return missing.or(() -> unknownLease(draft, put));
  }

  /**
   * Changes the key; nothing is refused from here on. If an earlier step of the transaction has deleted the key,
   * {@code ignore_value} gives an empty value, and {@code ignore_lease} no lease.
   */
  static Reply put(NextRevision next, Command.Put put, @Nullable Version old) {
    Bytes value = put.value();
    long lease = put.lease();
    if (put.ignoreValue()) {
      value = old == null ? Bytes.EMPTY : old.kv().value();
    }
    if (put.ignoreLease()) {
      lease = old == null ? 0 : old.kv().lease();
    }
    next.put(put.key(), old, value, lease);
    return new Reply.Put(next.replyRevision(), put.previous() ? Optional.ofNullable(old).map(Version::kv)
        : Optional.empty());
  }

  private static Optional<Refusal> unknownLease(Draft draft, Command.Put put) {
    return put.lease() == 0 || LeaseApplier.find(draft, put.lease()).isPresent()
        ? Optional.empty()
        : Optional.of(new Refusal.LeaseNotFound(put.lease()));
  }

  private static Optional<Refusal> missingKey(Command.Put put, @Nullable Version old) {
    return needsOld(put) && old == null ? Optional.of(new Refusal.KeyNotFound()) : Optional.empty();
  }

  private static boolean needsOld(Command.Put put) {
    return put.ignoreValue() || put.ignoreLease();
  }
}
