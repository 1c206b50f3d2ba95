package dev.keelson.serving.grpc.message;

import dev.keelson.serving.http.h2.HeadSize;
import dev.keelson.serving.http.h2.StallDetector;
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
  private @Nullable ByteBuf buffered;
  private int unacknowledgedBytes;
  private long chargedBytes;
  private HeadSize head = HeadSize.of(0);
  private final StallDetector pace = new StallDetector();
  private int demand;
  private boolean gotFirstMessage;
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
    chargedBytes = head.waiting();
    if (!stream.budget().addUnfinished(chargedBytes)) {
      throw Status.RESOURCE_EXHAUSTED
          .withDescription("grpc: too many calls without a request")
          .asRuntimeException();
    }
  }

  /** Fails a call whose client is too slow to finish a message or, if the flag says so, to start its first one. */
  public void failIfStalled(long beforeNanos, boolean failIfNotStarted, boolean lowMemory) {
    boolean begun = buffered != null || (failIfNotStarted && !gotFirstMessage);
    if (begun && awaitsData() && !stopped
        && pace.isStalled(stream.nanos(), beforeNanos, lowMemory || reservation.isContended())) {
      throw Status.CANCELLED.withDescription("grpc: the request did not arrive in time").asRuntimeException();
    }
  }

  /** Requests this many more messages. */
  public void addDemand(int more) {
    if (demand == 0 && gotFirstMessage) {
      pace.begin(stream.nanos());
    }
    demand = (int) Math.min(Integer.MAX_VALUE, (long) demand + more);
    parseBuffered();
  }

  /** Continues with the message that has waited for memory. */
  public void resume() {
    pace.begin(stream.nanos());
    parseBuffered();
  }

  private void parseBuffered() {
    if (!parsing && buffered != null) {
      parseBuffered(buffered);
      renewWindow();
    }
  }

  /** Throws a status when a message is not acceptable. */
  public void received(ByteBuf chunk) {
    unacknowledgedBytes += chunk.readableBytes();
    pace.received(chunk.readableBytes());
    if (stopped) {
      renewWindow();
      return;
    }
    if (buffered == null) {
      parse(chunk);
    }
    if (chunk.isReadable() && !stopped) {
      hold(chunk);
    }
    renewWindow();
  }

  /** Whether there are messages, or parts of one, that have not been delivered. */
  public boolean hasUndelivered() {
    return buffered != null || parsing;
  }

  /** Whether the application waits for the client to send the rest of a message. */
  public boolean awaitsData() {
    return demand > 0 && !parsing && !reservation.isWaiting();
  }

  /** Discards all further messages, and releases the memory. */
  public void stop() {
    stopped = true;
    gotFirstMessage = true;
    reservation.release();
    if (!parsing) {
      release();
      var _ = updateBudget();
    }
  }

  private void hold(ByteBuf chunk) {
    if (buffered == null) {
      buffered = stream.allocator().buffer((int) Math.max(chunk.readableBytes(), reservation.coveredBytes()));
      buffered.writeBytes(chunk);
    } else {
      buffered.writeBytes(chunk);
      parseBuffered(buffered);
    }
    if (!updateBudget()) {
      throw Status.RESOURCE_EXHAUSTED
          .withDescription("grpc: too many bytes of unfinished messages on this connection")
          .asRuntimeException();
    }
  }

  private void parseBuffered(ByteBuf bytes) {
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
      while (demand > 0 && !stopped && bytes.readableBytes() >= GrpcLimits.PREFIX_BYTES) {
        long size = bytes.getUnsignedInt(bytes.readerIndex() + 1);
        checkSize(size);
        long whole = GrpcLimits.PREFIX_BYTES + size;
        if (!reservation.tryAdmit(whole) || bytes.readableBytes() < whole) {
          return;
        }
        demand--;
        gotFirstMessage = true;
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
    int keep = demand > 0 || buffered == null ? 0 : buffered.readableBytes();
    int back = unacknowledgedBytes - keep;
    if (back > 0) {
      unacknowledgedBytes = keep;
      reservation.consumed(back);
    }
    var _ = updateBudget();
  }

  /** Updates the connection's budget with the bytes held here. Returns false if they exceed it. */
  private boolean updateBudget() {
    long headBytes = stopped ? 0 : gotFirstMessage ? head.served() : head.waiting();
    long now = (buffered == null ? 0 : Math.max(0, buffered.readableBytes() - reservation.coveredBytes())) + headBytes;
    long more = now - chargedBytes;
    chargedBytes = now;
    return more == 0 || stream.budget().addUnfinished(more) || more < 0;
  }

  private void release() {
    if (buffered != null) {
      buffered.release();
      buffered = null;
    }
  }
}
