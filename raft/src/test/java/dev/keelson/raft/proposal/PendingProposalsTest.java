package dev.keelson.raft.proposal;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.time.SystemTime;
import dev.keelson.raft.leadership.Deadline;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class PendingProposalsTest {
  private static final byte[] COMMAND = {1, 2, 3};

  /** Its client would be told that something was done which was not. */
  @Test
  void a_command_that_comes_back_from_the_log_as_another_one_is_noticed() {
    var book = new PendingProposals(new SplittableRandom(1), SystemTime.CLOCK);
    long id = book.open(COMMAND, Proposal.ANY_TERM, new Deadline(0, 0, 0)).orElseThrow().id();
    assertTrue(book.isPending(id, new byte[] {9, 1, 2, 3, 9}, 1, 4));
    assertThrows(IllegalStateException.class, () -> book.isPending(id, new byte[] {9, 1, 2, 4, 9}, 1, 4));
    assertThrows(IllegalStateException.class, () -> book.isPending(id, new byte[] {9, 1, 2, 3, 9}, 1, 3));
    assertFalse(book.isPending(id + 1, new byte[] {4}, 0, 1));
  }
}
