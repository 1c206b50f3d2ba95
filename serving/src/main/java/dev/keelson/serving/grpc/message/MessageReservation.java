package dev.keelson.serving.grpc.message;

import dev.keelson.serving.http.h2.ReservationQueue.Reservation;
import dev.keelson.serving.http.h2.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reserves memory for the large requests of a call. A message that gets none is not refused: flow control holds it at
 * the stream's initial window until memory is free. Only the connection's event loop uses it.
 */
public final class MessageReservation {
  private final Stream stream;
  private final boolean untilCallEnds;
  private final Runnable admitted;
  private @Nullable Reservation reservation;
  private boolean granted;
  private long coveredBytes;

  /**
   * @param untilCallEnds whether a message needs its memory until the call ends, not only until it is handed over
   * @param admitted runs when a message that had to wait may go on, on any thread
   */
  public MessageReservation(Stream stream, boolean untilCallEnds, Runnable admitted) {
    this.stream = stream;
    this.untilCallEnds = untilCallEnds;
    this.admitted = admitted;
  }

  /** Reserves memory for a message of this size, including its prefix, and returns whether it may be received now. */
  boolean tryAdmit(long bytes) {
    if (granted || bytes <= GrpcLimits.SMALL_MESSAGE_BYTES) {
      return true;
    }
    if (reservation == null) {
      reservation = stream.budget().reserve(bytes, admitted);
    }
    if (reservation.isGranted()) {
      granted = true;
      coveredBytes = bytes;
      stream.widenWindow();
    }
    return granted;
  }

  boolean isWaiting() {
    return reservation != null && !granted;
  }

  /** Returns the number of bytes that the reservation covers. */
  long coveredBytes() {
    return coveredBytes;
  }

  /** Whether others wait for the memory that this call has. */
  boolean isContended() {
    return granted && stream.budget().isMemoryContended();
  }

  /** Renews the flow control window, at once or when the waiting message is admitted. */
  void consumed(int bytes) {
    if (isWaiting()) {
      stream.withhold(bytes);
    } else {
      stream.consumed(bytes);
    }
  }

  void delivered() {
    coveredBytes = 0;
    if (!untilCallEnds) {
      release();
    }
  }

  void release() {
    coveredBytes = 0;
    granted = false;
    if (reservation != null) {
      reservation.release();
      reservation = null;
    }
  }
}
