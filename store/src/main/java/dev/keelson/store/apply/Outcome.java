package dev.keelson.store.apply;

import dev.keelson.store.command.Reply;
import dev.keelson.store.model.Commit;
import dev.keelson.store.row.StateRow;
import dev.keelson.store.v2.tree.TreeOutcome;
import java.util.List;

/** The result of one log entry: the new state, and what listeners are notified of. */
public record Outcome(
    StateRow state, List<Reply> replies, List<Commit> commits, List<EntryEffect> notices, TreeOutcome tree) {}
