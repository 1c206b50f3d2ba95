package dev.keelson.store.command;

import dev.keelson.store.model.StoreFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The interface through which replication drives the state machine. Unless a method says otherwise, it is called by one
 * thread at a time.
 */
public interface Applier {
  /**
   * Applies one log entry: its commands in order, with the position, in one atomic write. When it returns, readers see
   * the result. An entry at or below {@link #applied} is a programmer error.
   *
   * @return one reply for each submission, in order; a placeholder {@link Reply.Done} may be returned where no reply is
   *     wanted
   * @throws StoreFailure when the disk is full or broken: nothing of the entry was applied, and all later entries fail
   *     too
   */
  List<Reply> apply(LogPosition at, List<Submission> submissions);

  /** Moves {@link #applied} past an entry that is not for the state machine (configuration, metadata). */
  void skip(LogPosition at);

  /** Returns the last entry whose effect readers see. Thread-safe. */
  LogPosition applied();

  /**
   * Makes everything applied so far durable, and returns the position up to which the log may be purged. Any thread may
   * call it while another applies, but not during {@link #install}. It must not delay writes.
   */
  LogPosition flush() throws IOException;

  /**
   * Writes a consistent copy of the state into {@code directory}, which must not exist. Thread-safe.
   *
   * @return the position that the copy contains
   */
  LogPosition checkpoint(Path directory) throws IOException;

  /**
   * Replaces the present state by a copy that {@link #checkpoint} made, here or on another member. Takes ownership of
   * the directory. Watchers continue without losing or repeating events.
   *
   * <p>After a crash in the middle, the state is the old one or the new one, complete and durable.
   */
  void install(Path directory) throws IOException;
}
