package dev.keelson.serving.grpc.message;

import dev.keelson.serving.http.h2.HeadSize;
import dev.keelson.serving.http.h2.Pace;
import dev.keelson.serving.http.h2.Stream;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2Headers;
import org.jspecify.annotations.Nullable;

/**
 * Splits incoming bytes into messages, and delivers as many as were requested. Without demand, the flow control window
 * is not renewed, which limits how far a client can send ahead. Only the connection's event loop uses it.
 */
public final class MessageReader {
  /** Receives each message without its prefix. The buffer is valid only during the call. */
  public interface Sink {
    void message(ByteBuf bytes, boolean compressed);
  }

  private final Stream stream;
  private final MessageReservation reservation;
  private final int messageBytesMax;
  private final Sink sink;
  private @Nullable ByteBuf held;
  private int heldBack;
  private long counted;
  private HeadSize head = HeadSize.of(0);
  private final Pace pace = new Pace();
  private int wanted;
  private boolean opened;
  private boolean parsing;
  private boolean stopped;

  public MessageReader(Stream stream, MessageReservation reservation, int messageBytesMax, Sink sink) {
    this.stream = stream;
    this.reservation = reservation;
    this.messageBytesMax = messageBytesMax;
    this.sink = sink;
  }

  /** Charges the call to the connection's budget until its first message arrives, and large headers until it ends. */
  public void open(Http2Headers headers) {
    pace.begin(stream.nanos());
    head = HeadSize.of(headers);
    counted = head.waiting();
    if (!stream.budget().unfinished(counted)) {
      throw Status.RESOURCE_EXHAUSTED
          .withDescription("grpc: too many calls without a request")
          .asRuntimeException();
    }
  }

  /** Fails a call whose client is too slow to finish a message or, if the flag says so, to start its first one. */
  public void failIfStalled(long beforeNanos, boolean silent, boolean scarce) {
    boolean begun = held != null || (silent && !opened);
    if (begun && awaitsData() && !stopped
        && pace.isLate(stream.nanos(), beforeNanos, scarce || reservation.isWanted())) {
      throw Status.CANCELLED.withDescription("grpc: the request did not arrive in time").asRuntimeException();
    }
  }

  /** Requests this many more messages. */
  public void want(int more) {
    if (wanted == 0 && opened) {
      pace.begin(stream.nanos());
    }
    wanted = (int) Math.min(Integer.MAX_VALUE, (long) wanted + more);
    parseHeld();
  }

  /** Continues with the message that has waited for memory. */
  public void resume() {
    pace.begin(stream.nanos());
    parseHeld();
  }

  private void parseHeld() {
    if (!parsing && held != null) {
      parseHeld(held);
      renewWindow();
    }
  }

  /** Throws a status when a message is not acceptable. */
  public void received(ByteBuf piece) {
    heldBack += piece.readableBytes();
    pace.received(piece.readableBytes());
    if (stopped) {
      renewWindow();
      return;
    }
    if (held == null) {
      parse(piece);
    }
    if (piece.isReadable() && !stopped) {
      hold(piece);
    }
    renewWindow();
  }

  /** Whether there are messages, or parts of one, that have not been delivered. */
  public boolean holds() {
    return held != null || parsing;
  }

  /** Whether the application waits for the client to send the rest of a message. */
  public boolean awaitsData() {
    return wanted > 0 && !parsing && !reservation.isWaiting();
  }

  /** Discards all further messages, and releases the memory. */
  public void stop() {
    stopped = true;
    opened = true;
    reservation.release();
    if (!parsing) {
      release();
      var _ = count();
    }
  }

  private void hold(ByteBuf piece) {
    if (held == null) {
      held = stream.allocator().buffer((int) Math.max(piece.readableBytes(), reservation.coveredBytes()));
      held.writeBytes(piece);
    } else {
      held.writeBytes(piece);
      parseHeld(held);
    }
    if (!count()) {
      throw Status.RESOURCE_EXHAUSTED
          .withDescription("grpc: too many bytes of unfinished messages on this connection")
          .asRuntimeException();
    }
  }

  private void parseHeld(ByteBuf bytes) {
    parse(bytes);
    if (!bytes.isReadable() || stopped) {
      release();
    } else {
      bytes.discardSomeReadBytes();
    }
  }

  private void parse(ByteBuf bytes) {
    parsing = true;
    try {
      while (wanted > 0 && !stopped && bytes.readableBytes() >= GrpcLimits.PREFIX_BYTES) {
        long size = bytes.getUnsignedInt(bytes.readerIndex() + 1);
        checkSize(size);
        long whole = GrpcLimits.PREFIX_BYTES + size;
        if (!reservation.admits(whole) || bytes.readableBytes() < whole) {
          return;
        }
        wanted--;
        opened = true;
        boolean compressed = compressed(bytes.readByte());
        bytes.skipBytes(Integer.BYTES);
        sink.message(bytes.readSlice((int) size), compressed);
        reservation.delivered();
      }
    } finally {
      parsing = false;
    }
  }

  private void checkSize(long size) {
    if (size > messageBytesMax) {
      throw MessageSize.refusal(size, messageBytesMax).asRuntimeException();
    }
  }

  private static boolean compressed(byte flag) {
    return switch (flag) {
      case 0 -> false;
      case 1 -> true;
      default -> throw Status.INTERNAL
          .withDescription("grpc: received unexpected payload format " + (flag & 0xff))
          .asRuntimeException();
    };
  }

  /**
   * Renews the flow control window: for all received bytes while a message is incomplete and requested, otherwise for
   * delivered ones.
   */
  private void renewWindow() {
    int keep = wanted > 0 || held == null ? 0 : held.readableBytes();
    int back = heldBack - keep;
    if (back > 0) {
      heldBack = keep;
      reservation.consumed(back);
    }
    var _ = count();
  }

  /** Updates the connection's budget with the bytes held here. Returns false if they exceed it. */
  private boolean count() {
    long headBytes = stopped ? 0 : opened ? head.served() : head.waiting();
    long now = (held == null ? 0 : Math.max(0, held.readableBytes() - reservation.coveredBytes())) + headBytes;
    long more = now - counted;
    counted = now;
    return more == 0 || stream.budget().unfinished(more) || more < 0;
  }

  private void release() {
    if (held != null) {
      held.release();
      held = null;
    }
  }
}
