package dev.keelson.serving.grpc.message;

import dev.keelson.serving.http.h2.ReservationQueue.Reservation;
import dev.keelson.serving.http.h2.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The memory that a call has for its requests. A large message waits for it with what the stream's first window
 * takes, instead of being refused. Event loop only.
 */
public final class MessageReservation {
  private final Stream stream;
  private final boolean untilAnswered;
  private final Runnable admitted;
  private @Nullable Reservation reservation;
  private boolean open;
  private long coveredBytes;

  /**
   * Before anything has come.
   *
   * @param untilAnswered whether a message needs its memory until the call ends, not only until it is handed over
   * @param admitted runs when a message that had to wait may go on, on any thread
   */
  public MessageReservation(Stream stream, boolean untilAnswered, Runnable admitted) {
    this.stream = stream;
    this.untilAnswered = untilAnswered;
    this.admitted = admitted;
  }

  /** Whether a message that has begun may come in; with its prefix it takes so many bytes. */
  boolean admits(long bytes) {
    if (open || bytes <= GrpcLimits.SMALL_MESSAGE_BYTES) {
      return true;
    }
    if (reservation == null) {
      reservation = stream.budget().reserve(bytes, admitted);
    }
    if (reservation.isGranted()) {
      open = true;
      coveredBytes = bytes;
      stream.widen();
    }
    return open;
  }

  boolean isWaiting() {
    return reservation != null && !open;
  }

  /** What of the bytes held here is paid for. */
  long coveredBytes() {
    return coveredBytes;
  }

  /** Whether others wait for the memory that this call has. */
  boolean isWanted() {
    return open && stream.budget().isMemoryWanted();
  }

  /** The client may send as many bytes more: at once, or when its message is admitted. */
  void consumed(int bytes) {
    if (isWaiting()) {
      stream.withhold(bytes);
    } else {
      stream.consumed(bytes);
    }
  }

  /** The message has been handed over. */
  void delivered() {
    coveredBytes = 0;
    if (!untilAnswered) {
      release();
    }
  }

  void release() {
    coveredBytes = 0;
    open = false;
    if (reservation != null) {
      reservation.release();
      reservation = null;
    }
  }
}
