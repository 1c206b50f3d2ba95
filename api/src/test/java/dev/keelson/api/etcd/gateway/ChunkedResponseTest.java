package dev.keelson.api.etcd.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.api.proto.etcd.RangeResponse;
import dev.keelson.serving.grpc.message.WireMessage;
import dev.keelson.serving.http.ResponseStream;
import io.netty.buffer.ByteBuf;
import org.junit.jupiter.api.Test;

class ChunkedResponseTest {
  @Test
  void a_client_that_leaves_while_a_piece_is_under_way_lets_go_of_the_state_that_is_read() {
    var message = new Rows();
    var client = new Leaver();
    new ChunkedResponse(message, RangeResponse.getDescriptor(), client, Runnable::run).start();
    assertEquals(0, message.closes);

    client.gone.run();

    assertEquals(1, message.closes);
  }

  /** Takes pieces, and never tells that one has arrived. */
  private static final class Leaver implements ResponseStream {
    private Runnable gone = () -> {};

    @Override
    public void write(byte[] piece, Runnable sent) {}

    @Override
    public void end() {}

    @Override
    public void abort() {}

    @Override
    public void onDisconnect(Runnable then) {
      gone = then;
    }
  }

  /** Two empty rows a piece. */
  private static final class Rows implements WireMessage.Chunked {
    private int closes;

    @Override
    public long wireSize() {
      return 1_000;
    }

    @Override
    public void writeNext(ByteBuf out) {
      out.writeShort(0x1200).writeShort(0x1200);
    }

    @Override
    public void close() {
      closes++;
    }
  }
}
