package dev.keelson.serving.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.grpc.Echo;
import dev.keelson.serving.grpc.GrpcTestServer;
import dev.keelson.serving.http.server.HttpServerLimits;
import dev.keelson.serving.http.server.HttpServerLimits.Totals;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCallStreamObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What one connection may make a member hold is bounded, however many streams it opens. */
@Timeout(60)
class BudgetTest {
  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int WINDOW_UPDATE = 8;
  private static final int END_STREAM = 1;
  private static final int END_HEADERS = 4;
  private static final int FRAME_BYTES_MAX = 16_384;
  private static final int WINDOW_BYTES = 65_535;
  private static final long BUDGET_BYTES = 16 << 20;
  private static final long UNFINISHED_BYTES = 48 << 20;
  private static final int PIECE_BYTES = 10_000;
  private static final int HEAD_BYTES = 2 << 10;
  /** Large messages whose rest may come do not count. */
  private static final long ADMITTED_BYTES = 8 << 20;
  private static final String HELLO = Wire.PREFACE + Wire.frame(Wire.SETTINGS, 0, 0, "");

  @Test
  void streams_that_nobody_reads_hold_no_more_together_than_the_budget_and_a_small_share_each() throws Exception {
    int streams = 100;
    var sent = new AtomicInteger();
    try (var server = new GrpcTestServer(flood(sent)); var wire = new Wire(server.address())) {
      greet(wire);
      for (int i = 0; i < streams; i++) {
        wire.send(call(1 + 2 * i, "List") + Wire.frame(DATA, END_STREAM, 1 + 2 * i, message(0)));
      }
      awaitAllTaken(wire);
      long held = (long) sent.get() * PIECE_BYTES;
      assertTrue(held >= BUDGET_BYTES, "a stream alone may hold more than its share: " + held);
      assertTrue(held <= BUDGET_BYTES + WINDOW_BYTES + streams * (64L << 10) + streams * 2L * PIECE_BYTES,
          "held: " + held);
    }
  }

  /** As watchers that do not read for a while: they lose nothing if they are made to wait, and much if hung up on. */
  @Test
  void streams_of_many_connections_are_made_to_wait_before_they_would_be_hung_up_on() throws Exception {
    int connections = 20;
    long unreadBytesMax = 8 << 20;
    var limits = GrpcTestServer.limits(HttpServerLimits.DEFAULT.requestArrivalMax(),
        new Totals(1_000, 1_000, 8 << 20, unreadBytesMax));
    var sent = new AtomicInteger();
    var wires = new ArrayList<Wire>();
    try (var server = new GrpcTestServer(limits, CallMetrics.NONE, _ -> { }, flood(sent))) {
      for (int i = 0; i < connections; i++) {
        wires.add(new Wire(server.address()));
        greet(wires.getLast());
        wires.getLast().send(call(1, "List") + Wire.frame(DATA, END_STREAM, 1, message(0)));
        awaitAllTaken(wires.getLast());
      }
      assertTrue((long) sent.get() * PIECE_BYTES < unreadBytesMax, "pieces: " + sent.get());
      for (var wire : wires) {
        awaitAllTaken(wire); // it is still there
        wire.close();
      }
    }
  }

  /** Sends for as long as its client seems to be ready, and counts the pieces. */
  private static ServerServiceDefinition flood(AtomicInteger sent) {
    return Echo.list((_, to) -> {
      var call = (ServerCallStreamObserver<BytesValue>) to;
      while (call.isReady()) {
        call.onNext(BytesValue.of(ByteString.copyFrom(new byte[PIECE_BYTES])));
        sent.incrementAndGet();
      }
    });
  }

  @Test
  void requests_wait_in_the_clients_window_while_it_does_not_read_its_answers() throws Exception {
    int size = 16_000;
    int calls = 1_150;
    var taken = new AtomicInteger();
    var service = Echo.unary((request, to) -> {
      taken.incrementAndGet();
      to.onNext(request);
      to.onCompleted();
    });
    try (var server = new GrpcTestServer(service); var wire = new Wire(server.address())) {
      greet(wire);
      wire.send(Wire.frame(Wire.SETTINGS, 0, 0, "\0\4" + Wire.number(0))); // no window for any answer
      for (int i = 0; i < calls; i++) {
        wire.send(call(1 + 2 * i, "Unary") + data(1 + 2 * i, message(size), true));
      }
      awaitAllTaken(wire);
      assertTrue(taken.get() >= BUDGET_BYTES / size, "taken: " + taken.get());
      assertTrue(taken.get() <= BUDGET_BYTES / size + 2, "taken: " + taken.get());
      wire.send(Wire.frame(WINDOW_UPDATE, 0, 0, Wire.number(calls * 2 * size)));
      for (int i = 0; i < calls; i++) {
        wire.send(Wire.frame(WINDOW_UPDATE, 0, 1 + 2 * i, Wire.number(2 * size)));
      }
      for (int ended = 0; ended < calls;) {
        ended += (wire.readFrame(HEADERS).flags() & END_STREAM) == 0 ? 0 : 1;
      }
      assertEquals(calls, taken.get());
    }
  }

  @Test
  void a_client_that_begins_messages_and_does_not_end_them_is_refused_at_the_budget_and_served_otherwise()
      throws Exception {
    try (var server = new GrpcTestServer(Echo.unary()); var wire = new Wire(server.address())) {
      greet(wire);
      var sender = new Sender(wire);
      int held = FRAME_BYTES_MAX + HEAD_BYTES;
      int stream = 1;
      while (sender.refusal.isEmpty()) {
        assertTrue((long) held * (stream / 2) <= UNFINISHED_BYTES + ADMITTED_BYTES, "never refused");
        wire.send(call(stream, "Unary"));
        sender.sendPart(stream);
        stream += 2;
      }
      assertTrue((long) held * (stream / 2) > UNFINISHED_BYTES, "refused too early, at stream " + stream);
      assertTrue(sender.refusal.contains("unfinished messages"), sender.refusal);
      wire.send(call(stream, "Unary") + Wire.frame(DATA, END_STREAM, stream, message(3)));
      assertEquals(message(3), wire.readFrame(DATA).payload());
    }
  }

  /** Sends within the connection's window, and notes a refusal among what comes back. */
  private static final class Sender {
    private final Wire wire;
    private long window = WINDOW_BYTES;
    private String refusal = "";

    Sender(Wire wire) {
      this.wire = wire;
    }

    /** The begin of a message of 2 MiB less one byte: all that fits in the stream's window. */
    void sendPart(int stream) throws IOException {
      while (window < FRAME_BYTES_MAX) {
        take(wire.readFrame());
      }
      var prefix = "\0" + Wire.number((2 << 20) - 1);
      wire.send(Wire.frame(DATA, 0, stream, prefix + "x".repeat(FRAME_BYTES_MAX - prefix.length())));
      window -= FRAME_BYTES_MAX;
      wire.send(Wire.frame(Wire.SETTINGS, 0, 0, "")); // acknowledged when all before it is done
      for (var frame = wire.readFrame(); frame.type() != Wire.SETTINGS; frame = wire.readFrame()) {
        take(frame);
      }
    }

    private void take(Wire.Frame frame) {
      if (frame.type() == WINDOW_UPDATE && frame.stream() == 0) {
        for (int i = 0, more = 0; i < Integer.BYTES; i++) {
          more = (more << 8) | frame.payload().charAt(i);
          window += i == Integer.BYTES - 1 ? more : 0;
        }
      } else if (frame.type() == HEADERS) {
        refusal = frame.payload();
      }
    }
  }

  /** Past the first frames, so that those that tests wait for are answers. */
  private static void greet(Wire wire) throws IOException {
    wire.send(HELLO).readFrame(Wire.SETTINGS);
    wire.send(Wire.frame(Wire.SETTINGS, 1, 0, ""));
  }

  /** The loop answers a ping when it has done everything that came before. */
  private static void awaitAllTaken(Wire wire) throws IOException {
    wire.send(Wire.frame(Wire.PING, 0, 0, "abcdefgh"));
    wire.readFrame(Wire.PING);
  }

  /** A BytesValue of that many bytes, with gRPC's prefix. */
  private static String message(int bytes) {
    var length = new StringBuilder();
    for (int rest = bytes; rest > 0 || length.isEmpty(); rest >>>= 7) {
      length.append((char) (rest > 0x7f ? (rest & 0x7f) | 0x80 : rest));
    }
    var content = bytes == 0 ? "" : "\n" + length + "x".repeat(bytes);
    return "\0" + Wire.number(content.length()) + content;
  }

  private static String data(int stream, String payload, boolean last) {
    var frames = new StringBuilder();
    for (int from = 0; from < payload.length(); from += FRAME_BYTES_MAX) {
      int to = Math.min(payload.length(), from + FRAME_BYTES_MAX);
      frames.append(Wire.frame(DATA, last && to == payload.length() ? END_STREAM : 0, stream,
          payload.substring(from, to)));
    }
    return frames.toString();
  }

  private static String call(int stream, String method) {
    var headers = Wire.headers(
        ":method", "POST", ":scheme", "http", ":path", "/test.Echo/" + method,
        ":authority", "h", "content-type", "application/grpc", "te", "trailers");
    return Wire.frame(HEADERS, END_HEADERS, stream, headers);
  }
}
