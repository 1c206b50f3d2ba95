package dev.keelson.serving.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.grpc.Echo;
import dev.keelson.serving.grpc.GrpcTestServer;
import dev.keelson.serving.http.server.HttpServerLimits.Totals;
import io.grpc.CallOptions;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Large messages wait for space in their clients' windows, and none is refused for it. */
@Timeout(60)
class LargeMessagesTest {
  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int WINDOW_UPDATE = 8;
  private static final int CANCEL = 8;
  private static final int MEGABYTE = 1_000_000;
  /** Half of it is for large messages, a half of that for each connection: two of a megabyte. */
  private static final int BUDGET_BYTES = 8 << 20;
  private static final int ADMITTED_MAX = 2;
  private static final String BEGINNING = "\0" + Wire.number((2 << 20) - 1) + "x".repeat(10_000);

  private static GrpcTestServer start(ServerServiceDefinition service) throws IOException {
    return new GrpcTestServer(GrpcTestServer.limits(Duration.ofSeconds(50),
        new Totals(100, 100, BUDGET_BYTES, 64 << 20)), CallMetrics.NONE, GrpcTestServer.HELLO, service);
  }

  private static BytesValue bytes(int count) {
    return BytesValue.of(ByteString.copyFrom(new byte[count]));
  }

  @Test
  void many_at_once_are_let_in_by_turns_and_all_are_answered() throws Exception {
    var unanswered = new AtomicInteger();
    var most = new AtomicInteger();
    var service = Echo.unary((request, to) -> {
      most.accumulateAndGet(unanswered.incrementAndGet(), Math::max);
      Thread.startVirtualThread(() -> {
        unanswered.decrementAndGet();
        to.onNext(bytes(request.getValue().size() % 7));
        to.onCompleted();
      });
    });
    try (var server = start(service)) {
      var answers = new ArrayList<Future<BytesValue>>();
      for (int i = 0; i < 60; i++) {
        answers.add(ClientCalls.futureUnaryCall(
            server.channel().newCall(Echo.UNARY, CallOptions.DEFAULT), bytes(MEGABYTE + i)));
      }
      for (int i = 0; i < answers.size(); i++) {
        assertEquals(bytes((MEGABYTE + i) % 7), answers.get(i).get());
      }
      assertTrue(most.get() <= ADMITTED_MAX, "held at a time: " + most.get());
    }
  }

  @Test
  void one_that_is_begun_and_not_ended_leaves_room_for_others_and_its_own_when_it_is_given_up() throws Exception {
    try (var server = start(Echo.unary()); var wire = new Wire(server.address())) {
      wire.send(Wire.PREFACE + Wire.frame(Wire.SETTINGS, 0, 0, ""));
      wire.send(call(1) + Wire.frame(DATA, 0, 1, BEGINNING) + call(3) + Wire.frame(DATA, 0, 3, BEGINNING));
      assertEquals(1, streamThatMayGoOn(wire));
      wire.send(Wire.frame(Wire.PING, 0, 0, "12345678"));
      for (var frame = wire.readFrame(); frame.type() != Wire.PING; frame = wire.readFrame()) {
        assertNotEquals(WINDOW_UPDATE, frame.type(), "only one fits");
      }
      assertEquals(bytes(MEGABYTE), ClientCalls.blockingUnaryCall(
          server.channel(), Echo.UNARY, CallOptions.DEFAULT, bytes(MEGABYTE)));
      wire.send(Wire.frame(Wire.RST_STREAM, 0, 1, Wire.number(CANCEL)));
      assertEquals(3, streamThatMayGoOn(wire));
    }
  }

  private static int streamThatMayGoOn(Wire wire) throws IOException {
    var frame = wire.readFrame(WINDOW_UPDATE);
    while (frame.stream() == 0) {
      frame = wire.readFrame(WINDOW_UPDATE);
    }
    return frame.stream();
  }

  private static String call(int stream) {
    return Wire.frame(HEADERS, 4, stream, Wire.headers(":method", "POST", ":scheme", "http", ":path",
        "/test.Echo/Unary", ":authority", "h", "content-type", "application/grpc", "te", "trailers"));
  }
}
