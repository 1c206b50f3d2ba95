package dev.keelson.raft.ratis;

import dev.keelson.raft.apply.EntryApplier;
import dev.keelson.raft.checkpoint.LogKeeper;
import dev.keelson.store.command.LogPosition;

/** Records the applied index, and wakes the requests that wait for it. Ratis' applying thread calls it. */
final class ApplyProgress implements EntryApplier.Advance {
  private final ReplicaParts parts;
  private final LogKeeper keeper;
  private long term;

  ApplyProgress(ReplicaParts parts, LogKeeper keeper) {
    this.parts = parts;
    this.keeper = keeper;
  }

  @Override
  public void advanced(LogPosition at, int entryBytes) {
    reached(at);
    parts.node.appends().applied(at.index());
    if (at.term() > term) {
      term = at.term();
      parts.transport.loop.post(() -> parts.proposer.termApplied(at.term()));
    }
    keeper.applied(entryBytes, parts);
  }

  /** Advances to an installed checkpoint. The worker "raft-keeper" calls it. */
  void checkpointInstalled(LogPosition to) {
    reached(to);
    parts.transport.loop.post(parts.proposer::stateReplaced);
  }

  private void reached(LogPosition at) {
    if (parts.applied.advance(at.index())) {
      parts.transport.loop.post(parts.reads::advanced);
    }
    parts.backlog.advanced();
  }
}
