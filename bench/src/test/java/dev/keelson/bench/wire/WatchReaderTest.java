package dev.keelson.bench.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.ResponseHeader;
import dev.keelson.api.proto.etcd.WatchResponse;
import dev.keelson.api.proto.mvcc.Event;
import dev.keelson.api.proto.mvcc.KeyValue;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WatchReaderTest {
  private final List<String> received = new ArrayList<>();

  @Test
  void a_creation_is_told_with_its_id() throws Exception {
    read(WatchResponse.newBuilder().setWatchId(7).setCreated(true).build());
    assertEquals(List.of("created 7"), received);
  }

  @Test
  void events_are_told_in_their_order() throws Exception {
    read(WatchResponse.newBuilder()
        .setHeader(ResponseHeader.newBuilder().setRevision(9))
        .setWatchId(3)
        .addEvents(event(5, 8))
        .addEvents(event(6, 9))
        .build());
    assertEquals(List.of("3: key 5 at 8", "3: key 6 at 9"), received);
  }

  @Test
  void a_cancellation_is_reported() throws Exception {
    read(WatchResponse.newBuilder().setWatchId(1).setCanceled(true).setCancelReason("because").build());
    assertEquals(List.of("canceled 1"), received);
  }

  private static Event event(int number, long revision) {
    return Event.newBuilder()
        .setKv(KeyValue.newBuilder()
            .setKey(ByteString.copyFrom(Keys.key('w', number)))
            .setCreateRevision(2)
            .setModRevision(revision)
            .setVersion(4)
            .setValue(ByteString.copyFromUtf8("value")))
        .build();
  }

  private void read(WatchResponse response) throws Exception {
    WatchReader.read(response.toByteArray(), new WatchReader.Listener() {
      @Override
      public void created(long watchId) {
        received.add("created " + watchId);
      }

      @Override
      public void event(long watchId, long modRevision, int keyNumber) {
        received.add(watchId + ": key " + keyNumber + " at " + modRevision);
      }

      @Override
      public void canceled(long watchId) {
        received.add("canceled " + watchId);
      }
    });
  }
}
