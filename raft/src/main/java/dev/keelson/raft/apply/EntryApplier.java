package dev.keelson.raft.apply;

import dev.keelson.raft.proposal.EntryCodec;
import dev.keelson.raft.proposal.PendingProposals;
import dev.keelson.store.command.CommandCodec;
import dev.keelson.store.command.LogPosition;
import dev.keelson.store.command.Reply;
import dev.keelson.store.command.Submission;
import java.util.ArrayList;
import java.util.List;

/** Applies log entries and completes the proposals of this member's clients. Ratis' applying thread calls it. */
public final class EntryApplier {
  /** The id for other members' proposals. Real ids start at a random number, so a collision is unlikely. */
  private static final long NOT_OURS = 0;

  private final ApplierGate gate;
  private final PendingProposals proposals;
  private final long selfId;
  private final Advance advanced;

  /** Called for every entry, on the applying thread, after its proposals were answered. */
  @FunctionalInterface
  public interface Advance {
    void advanced(LogPosition at, int entryBytes);
  }

  public EntryApplier(ApplierGate gate, PendingProposals proposals, long selfId, Advance advanced) {
    this.gate = gate;
    this.proposals = proposals;
    this.selfId = selfId;
    this.advanced = advanced;
  }

  public void apply(LogPosition at, byte[] entry) {
    long committed = proposals.nowNanos();
    List<Submission> submissions = new ArrayList<>();
    List<Long> ids = new ArrayList<>();
    EntryCodec.read(entry, (origin, id, from, to) -> {
      boolean ours = origin == selfId && proposals.isPending(id, entry, from, to);
      submissions.add(new Submission(CommandCodec.decode(entry, from, to), ours));
      ids.add(ours ? id : NOT_OURS);
    });
    List<Reply> replies = gate.apply(at, submissions);
    long applied = proposals.nowNanos();
    for (int i = 0; i < replies.size(); i++) {
      if (submissions.get(i).replyWanted()) {
        proposals.succeed(ids.get(i), replies.get(i), committed, applied);
      }
    }
    advanced.advanced(at, entry.length);
  }

  /** Applies an entry from before this process started, for which no client waits. */
  public static void replay(ApplierGate gate, LogPosition at, byte[] entry) {
    List<Submission> submissions = new ArrayList<>();
    EntryCodec.read(entry,
        (_, _, from, to) -> submissions.add(new Submission(CommandCodec.decode(entry, from, to), false)));
    gate.apply(at, submissions);
  }

  /** Skips an entry that is not for the state machine. */
  public void skip(LogPosition at) {
    gate.skip(at);
    advanced.advanced(at, 0);
  }
}
