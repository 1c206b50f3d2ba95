package dev.keelson.raft.ratis;

import dev.keelson.raft.apply.ApplierGate;
import dev.keelson.raft.apply.EntryApplier;
import dev.keelson.raft.disk.AppliedMark;
import dev.keelson.raft.disk.LogFiles;
import dev.keelson.store.command.LogPosition;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the entries of a stopped member's log that are known to be committed, without any other member. One thread
 * uses an instance, at startup or in an offline tool.
 *
 * <p>These are the entries up to the {@link AppliedMark}, or all entries if the member is the only voter. Any later
 * entry may have been acknowledged to a client, or may never be committed: only a leader can decide that.
 */
final class LogReplay {
  private static final Logger LOG = LoggerFactory.getLogger(LogReplay.class);

  private final LogFiles files;
  private final AppliedMark.Content mark;
  private final long selfId;
  private long lastIndex = -1;
  private long committedIndex = -1;
  private LogPosition lastCommand = LogPosition.START;
  private LogEntryProto configuration = LogEntryProto.getDefaultInstance();

  LogReplay(LogFiles files, AppliedMark.Content mark, long selfId) {
    this.files = files;
    this.mark = mark;
    this.selfId = selfId;
  }

  /** Must be called for each entry of the log, in order, before {@link #run}. */
  void inspect(LogEntryProto entry) {
    lastIndex = entry.getIndex();
    // All entries of one term are from one leader, so this one and all before it precede the marked entry.
    if (entry.getTerm() == mark.applied().term() && entry.getIndex() <= mark.applied().index()) {
      committedIndex = entry.getIndex();
    }
    if (entry.hasStateMachineLogEntry()) {
      lastCommand = position(entry);
    } else if (entry.hasConfigurationEntry()) {
      configuration = entry;
    }
  }

  /** Whether the member has applied entries that are neither in its log nor in its state. */
  boolean lacksAppliedEntries(LogPosition state) {
    return mark.applied().index() > Math.max(lastIndex, state.index());
  }

  /** Returns the entry that the state must reach to have everything that this member may have applied before. */
  LogPosition run(ApplierGate gate) throws IOException {
    return run(gate, SoleVoter.isSole(files.directory(), configuration, selfId));
  }

  LogPosition run(ApplierGate gate, boolean soleVoter) throws IOException {
    long from = gate.applied().index() + 1;
    long to = soleVoter ? lastIndex : committedIndex;
    try {
      files.read(from, to, entry -> apply(gate, entry));
    } catch (RuntimeException failure) {
      throw new IOException("entry " + (gate.applied().index() + 1) + " cannot be applied: " + failure.getMessage(),
          failure);
    }
    if (lacksAppliedEntries(gate.applied())) {
      LOG.warn("this member had applied entry {}, but its log and its state end with entry {}",
          mark.applied().index(), Math.max(lastIndex, gate.applied().index()));
    }
    if (soleVoter) {
      return gate.applied();
    }
    boolean unchangedSinceStop = mark.stoppedCleanly() && mark.logEndAtStop() >= lastIndex;
    return unchangedSinceStop || mark.applied().index() > lastCommand.index() ? mark.applied() : lastCommand;
  }

  /** Once an entry of a later term is applied, the entries of earlier terms are applied or discarded for good. */
  static boolean hasReached(LogPosition applied, LogPosition goal) {
    return applied.index() >= goal.index() || applied.term() > goal.term();
  }

  private static void apply(ApplierGate gate, LogEntryProto entry) {
    if (entry.hasStateMachineLogEntry()) {
      EntryApplier.replay(gate, position(entry), entry.getStateMachineLogEntry().getLogData().toByteArray());
    } else {
      gate.skip(position(entry));
    }
  }

  private static LogPosition position(LogEntryProto entry) {
    return new LogPosition(entry.getTerm(), entry.getIndex());
  }
}
