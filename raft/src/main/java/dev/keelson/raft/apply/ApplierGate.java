package dev.keelson.raft.apply;

import dev.keelson.store.command.Applier;
import dev.keelson.store.command.LogPosition;
import dev.keelson.store.command.Reply;
import dev.keelson.store.command.Submission;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * A lock on the state machine: either an entry is applied, or a checkpoint replaces the state. Ratis' applying thread
 * applies entries, and the worker "raft-keeper" flushes and installs.
 *
 * <p>It also checks that entries are consecutive, and that the state has each entry after applying it. A violation
 * stops the member before it acknowledges anything more.
 */
public final class ApplierGate {
  private final Applier applier;
  private final Consumer<LogPosition> afterChange;

  public ApplierGate(Applier applier) {
    this(applier, _ -> { });
  }

  /** @param afterChange gets each new position of the state, under the lock and before any client is answered */
  public ApplierGate(Applier applier, Consumer<LogPosition> afterChange) {
    this.applier = applier;
    this.afterChange = afterChange;
  }

  /** Applies an entry. Returns no replies if the state has it already. */
  synchronized List<Reply> apply(LogPosition at, List<Submission> submissions) {
    if (has(at)) {
      return List.of();
    }
    requireNext(at);
    List<Reply> replies = applier.apply(at, submissions);
    requireApplied(at);
    afterChange.accept(at);
    return replies;
  }

  public synchronized void skip(LogPosition at) {
    if (!has(at)) {
      requireNext(at);
      applier.skip(at);
      requireApplied(at);
      afterChange.accept(at);
    }
  }

  /**
   * Replaces the state with a checkpoint. Returns false if the state has already reached {@code at}.
   *
   * @param afterInstall runs before any further entry is applied; must not block
   */
  public synchronized boolean install(LogPosition at, Path checkpoint, Runnable afterInstall) throws IOException {
    if (has(at)) {
      return false;
    }
    applier.install(checkpoint);
    afterChange.accept(at);
    afterInstall.run();
    return true;
  }

  /** Needs no exclusive access, because it only writes existing data to disk. */
  public LogPosition flush() throws IOException {
    return applier.flush();
  }

  /** Thread-safe without the lock. */
  public LogPosition applied() {
    return applier.applied();
  }

  private boolean has(LogPosition at) {
    return at.index() <= applier.applied().index();
  }

  /** Ignores the term, which can restart: earlier releases continued with an empty log when its disk was missing. */
  private void requireNext(LogPosition at) {
    long last = applier.applied().index();
    if (at.index() != last + 1) {
      throw new IllegalStateException("the log continues with entry " + at.index() + ", but the state ends with "
          + last);
    }
  }

  private void requireApplied(LogPosition at) {
    LogPosition last = applier.applied();
    if (!last.equals(at)) {
      throw new IllegalStateException("the state ends with entry %d of term %d".formatted(last.index(), last.term()));
    }
  }
}
