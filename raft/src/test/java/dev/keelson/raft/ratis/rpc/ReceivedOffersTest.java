package dev.keelson.raft.ratis.rpc;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Test;

final class ReceivedOffersTest {
  private boolean applying;
  private long inUse = 5;
  private final ReceivedOffers offers = new ReceivedOffers(() -> applying, () -> inUse);

  private static InstallSnapshotRequestProto offer(long index) {
    return InstallSnapshotRequestProto.newBuilder()
        .setLastRaftConfigurationLogEntryProto(LogEntryProto.newBuilder().setIndex(index)).build();
  }

  private boolean writes(long index) throws IOException {
    return offers.pass(offer(index), InstallSnapshotRequestProto::hasLastRaftConfigurationLogEntryProto);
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
  void an_offer_is_refused_while_another_thread_may_write_the_file() throws IOException {
    offers.pass(offer(5), _ -> {
      assertTrue(offers.isSaving());
      return assertThrows(IOException.class, () -> writes(5));
    });
    assertFalse(offers.isSaving());
    applying = true;
    assertThrows(IOException.class, () -> writes(6));
  }
}
