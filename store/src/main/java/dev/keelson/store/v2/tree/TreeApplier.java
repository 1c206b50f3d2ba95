package dev.keelson.store.v2.tree;

import dev.keelson.store.engine.Batch;
import dev.keelson.store.engine.RowReader;
import dev.keelson.store.v2.TreeCommand;
import dev.keelson.store.v2.TreePath;
import dev.keelson.store.v2.TreeReply;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Applies the tree's commands. Owned by the applying thread.
 *
 * <p>For each log entry: {@link #begin}, any number of commands, then {@link #finish} before the batch is written.
 */
public final class TreeApplier {
  private static final TreeOutcome UNCHANGED = new TreeOutcome(List.of(), OptionalLong.empty());

  private final ExpiryFloor floor = new ExpiryFloor();
  private final RecentNodes recent = new RecentNodes();
  private TreeState state;
  private @Nullable TreeRows rows;
  /** Created at the first use in an entry: most entries do not touch the tree. */
  private @Nullable TreeDraft draft;

  public TreeApplier(TreeState state) {
    this.state = state;
  }

  /** Returns the state after the last finished entry. */
  public TreeState state() {
    return state;
  }

  /** Returns the cache of nodes. Thread-safe. */
  public RecentNodes recent() {
    return recent;
  }

  public void begin(RowReader reading, Batch batch) {
    rows = new TreeRows(reading, batch);
    draft = null;
  }

  public TreeReply apply(TreeCommand command) {
    TreeDraft current = current();
    TreeReply reply = switch (command) {
      case TreeCommand.Set set -> NodeCreator.set(current, set);
      case TreeCommand.Create create -> NodeCreator.create(current, create);
      case TreeCommand.CreateInOrder create -> NodeCreator.createInOrder(current, create);
      case TreeCommand.Update update -> Updater.update(current, update);
      case TreeCommand.CompareAndSwap swap -> Updater.compareAndSwap(current, swap);
      case TreeCommand.Delete delete -> Remover.delete(current, delete);
      case TreeCommand.CompareAndDelete delete -> Remover.compareAndDelete(current, delete);
      case TreeCommand.Sync sync -> Sweeper.sweep(current, sync, floor);
    };
    current.statsCounter().count(command, reply);
    return reply;
  }

  /** Whether a node exists, with the changes of the current entry. Does not count as a get. */
  public boolean exists(TreePath path) {
    return current().nodes().find(path) instanceof LookupResult.Found;
  }

  /** Counts a get that etcd makes while it applies a command, but that this store does not need. */
  public void countGet(boolean success) {
    current().statsCounter().countGet(success);
  }

  public TreeOutcome finish() {
    if (draft == null) {
      return UNCHANGED;
    }
    state = draft.finish();
    return new TreeOutcome(draft.changes(), draft.firstExpiration());
  }

  private TreeDraft current() {
    if (rows == null) {
      throw new IllegalStateException("no entry has begun");
    }
    if (draft == null) {
      draft = new TreeDraft(state, rows, recent, floor);
    }
    return draft;
  }
}
