package dev.keelson.raft.ratis.rpc;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Test;

final class ReceivedOffersTest {
  private static final long LEADER_TERM = 2;

  private boolean applying;
  private long inUse = 5;
  private long inUseTerm;
  private long committed;
  private long term = LEADER_TERM;
  private final ReceivedOffers offers =
      new ReceivedOffers(() -> new ReceivedOffers.Member(term, committed, applying, inUse, inUseTerm));

  private static InstallSnapshotRequestProto offer(long index) {
    return InstallSnapshotRequestProto.newBuilder().setLeaderTerm(LEADER_TERM)
        .setLastRaftConfigurationLogEntryProto(LogEntryProto.newBuilder().setIndex(index)).build();
  }

  private boolean writes(long index) throws IOException {
    return offers.forward(offer(index), InstallSnapshotRequestProto::hasLastRaftConfigurationLogEntryProto);
  }

  @Test
  void a_repeated_offer_does_not_write_the_configuration_again() throws IOException {
    assertTrue(writes(5));
    assertFalse(writes(5));
    inUse = 3;
    assertTrue(writes(5));
    assertTrue(writes(6));
  }

  @Test
  void an_older_configuration_replaces_only_one_that_an_earlier_leader_left_uncommitted() throws IOException {
    inUseTerm = LEADER_TERM;
    assertFalse(writes(4));
    inUseTerm = LEADER_TERM - 1;
    committed = 5;
    assertFalse(writes(4));
    committed = 4;
    assertTrue(writes(4));
  }

  @Test
  void an_offer_that_another_has_overtaken_changes_no_configuration() throws IOException {
    assertTrue(writes(9));
    inUse = 9;
    assertFalse(writes(7));
  }

  @Test
  void a_former_leader_changes_no_configuration() throws IOException {
    term = LEADER_TERM + 1;
    assertFalse(writes(6));
  }

  @Test
  void an_offer_is_refused_while_another_thread_may_write_the_file() throws IOException {
    offers.forward(offer(5), _ -> {
      assertTrue(offers.isSaving());
      return assertThrows(IOException.class, () -> writes(5));
    });
    assertFalse(offers.isSaving());
    applying = true;
    assertThrows(IOException.class, () -> writes(6));
  }
}
