package dev.keelson.raft.ratis.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.junit.jupiter.api.Test;

final class AppendConfirmationsTest {
  private final AppendConfirmations confirmations = new AppendConfirmations();
  private final CompletableFuture<AppendEntriesReplyProto> writing = new CompletableFuture<>();

  @Test
  void entries_that_come_again_are_confirmed_when_they_are_on_disk() {
    assertFalse(confirmations.afterFsync(writing).isDone());
    CompletableFuture<AppendEntriesReplyProto> again = confirmations.afterFsync(atOnce(AppendResult.SUCCESS));
    assertFalse(again.isDone());
    writing.complete(reply(AppendResult.SUCCESS, 1));
    assertEquals(reply(AppendResult.SUCCESS, 2), again.join());
    assertTrue(confirmations.afterFsync(atOnce(AppendResult.SUCCESS)).isDone());
  }

  @Test
  void entries_that_the_disk_did_not_take_are_not_confirmed() {
    assertFalse(confirmations.afterFsync(writing).isDone());
    CompletableFuture<AppendEntriesReplyProto> again = confirmations.afterFsync(atOnce(AppendResult.SUCCESS));
    writing.completeExceptionally(new IOException("the disk is broken"));
    assertTrue(again.isCompletedExceptionally());
  }

  @Test
  void a_refusal_does_not_wait_for_the_disk() {
    assertFalse(confirmations.afterFsync(writing).isDone());
    assertTrue(confirmations.afterFsync(atOnce(AppendResult.INCONSISTENCY)).isDone());
  }

  @Test
  void nobody_is_told_of_a_commit_that_the_disk_does_not_have() {
    AppendEntriesReplyProto ahead = reply(AppendResult.SUCCESS, 9);
    assertEquals(7, AppendConfirmations.capCommit(ahead, 7).getFollowerCommit());
    assertEquals(ahead, AppendConfirmations.capCommit(ahead, 10));
  }

  @Test
  void entries_that_a_vote_has_overtaken_are_not_confirmed() {
    assertEquals(AppendResult.SUCCESS,
        AppendConfirmations.rejectIfOvertaken(atOnce(AppendResult.SUCCESS), 4, 4).join().getResult());
    AppendEntriesReplyProto overtaken = AppendConfirmations.rejectIfOvertaken(atOnce(AppendResult.SUCCESS), 4, 5)
        .join();
    assertEquals(AppendResult.NOT_LEADER, overtaken.getResult());
    assertEquals(5, overtaken.getTerm());
  }

  private static CompletableFuture<AppendEntriesReplyProto> atOnce(AppendResult result) {
    return CompletableFuture.completedFuture(reply(result, 2));
  }

  private static AppendEntriesReplyProto reply(AppendResult result, long committed) {
    return AppendEntriesReplyProto.newBuilder().setResult(result).setFollowerCommit(committed).build();
  }
}
