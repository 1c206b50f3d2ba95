package dev.keelson.store.apply;

import dev.keelson.store.command.Command;
import dev.keelson.store.command.Reply;
import dev.keelson.store.row.FormatRow;
import dev.keelson.store.row.MemberRow;
import dev.keelson.store.row.RowKey;
import dev.keelson.store.v2.DowngradeMark;
import dev.keelson.store.v2.tree.TreeApplier;

/** Raises the data format. */
final class FormatApplier {
  private FormatApplier() {}

  static Reply raise(Draft draft, TreeApplier tree, Command.RaiseFormat raise) {
    UnversionedRows rows = draft.unversionedRows();
    boolean confirmed = rows.all(RowKey.memberStart(), RowKey.memberEnd()).values().stream().map(MemberRow::decode)
        .allMatch(member -> member.name().isEmpty() || raise.readers().contains(member.id()));
    if (confirmed && !tree.exists(DowngradeMark.PATH)
        && raise.format() > FormatRow.decode(rows.get(FormatRow.rowKey()).orElseThrow())) {
      rows.put(FormatRow.rowKey(), FormatRow.encode(raise.format()));
      draft.addEffect(new EntryEffect.FormatRaised());
    }
    return new Reply.Done(draft.revision());
  }
}
