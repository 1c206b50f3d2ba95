package dev.keelson.raft.ratis.rpc;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;

/**
 * Keeps a follower from confirming what its disk does not have yet. Only the replica's loop calls it.
 *
 * <p>A leader sends entries again when they are not answered in time, as when the follower's disk hangs. Ratis then
 * finds them in its memory, and confirms them at once.
 */
final class AppendConfirmations {
  private CompletableFuture<AppendEntriesReplyProto> writing =
      CompletableFuture.completedFuture(AppendEntriesReplyProto.getDefaultInstance());

  /**
   * Delays the response to an append until its entries are on disk. Entries are written in order, so an append that
   * Ratis confirms at once only has to wait for the last append that was still being written.
   */
  CompletableFuture<AppendEntriesReplyProto> afterFsync(CompletableFuture<AppendEntriesReplyProto> response) {
    if (!response.isDone()) {
      writing = response;
      return response;
    }
    CompletableFuture<AppendEntriesReplyProto> before = writing;
    return response.thenCompose(reply ->
        reply.getResult() == AppendResult.SUCCESS ? before.thenApply(_ -> reply) : response);
  }

  /**
   * Rejects an append that a later term has overtaken. Ratis releases its lock between checking the leader's term and
   * appending. A vote in between ignores the entries, so the old leader must not count them towards a commit.
   *
   * @param term this member's term after the entries were added to its log
   */
  static CompletableFuture<AppendEntriesReplyProto> rejectIfOvertaken(
      CompletableFuture<AppendEntriesReplyProto> response, long leaderTerm, long term) {
    return term <= leaderTerm ? response
        : response.thenApply(reply -> reply.toBuilder().setResult(AppendResult.NOT_LEADER).setTerm(term).build());
  }

  /**
   * Caps the commit index in a response. Ratis can report the leader's commit index while the disk is behind it. Others
   * would remember that, and mistake this member's data for an old copy after a power cut ({@link OldCopyCheck}).
   *
   * @param committed how far this member has committed, which is on its disk
   */
  static AppendEntriesReplyProto capCommit(AppendEntriesReplyProto reply, long committed) {
    return reply.getFollowerCommit() <= committed ? reply : reply.toBuilder().setFollowerCommit(committed).build();
  }
}
