package dev.keelson.store.command;

/** One step of a transaction's branch. */
public sealed interface Operation {
  record Range(RangeQuery query) implements Operation {}

  record Put(Command.Put put) implements Operation {}

  record Delete(Command.DeleteRange delete) implements Operation {}

  record Nested(Command.Txn txn) implements Operation {}
}
