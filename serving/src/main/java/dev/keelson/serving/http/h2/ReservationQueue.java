package dev.keelson.serving.http.h2;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Reserves memory for large requests, in FIFO order and for a whole request at once. If memory were taken as bytes
 * arrive, many partial requests could use it up and none would complete. Thread-safe.
 *
 * <p>One connection gets at most half, so that it cannot make all others wait. A request is always granted if it is the
 * only one, however large.
 */
public final class ReservationQueue {
  private final long bytesMax;
  private final Set<Reservation> waiting = new LinkedHashSet<>();
  private long bytes;
  /** Whether a request waits because the total limit is reached. */
  private boolean full;

  ReservationQueue(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** The memory reserved by one connection. Guarded by the queue. */
  static final class Share {
    private long bytes;
    /** Whether a request waits because of this connection's limit. Smaller ones must not overtake it. */
    private boolean full;
  }

  /** A request's place in the queue, and later its memory. */
  public final class Reservation {
    private final Share share;
    private final long size;
    private final Runnable onGranted;
    private boolean granted;

    private Reservation(Share share, long size, Runnable onGranted) {
      this.share = share;
      this.size = size;
      this.onGranted = onGranted;
    }

    public boolean isGranted() {
      synchronized (ReservationQueue.this) {
        return granted;
      }
    }

    /** Releases the memory, or leaves the queue. Call it once. */
    public void release() {
      releaseAndGrant(this).forEach(next -> next.onGranted.run());
    }

    private boolean fitsShare() {
      return share.bytes == 0 || share.bytes + size <= bytesMax / 2;
    }

    private boolean fits() {
      return bytes == 0 || bytes + size <= bytesMax;
    }

    private void grant() {
      granted = true;
      bytes += size;
      share.bytes += size;
    }
  }

  /** The callback runs on any thread when the memory is granted, unless it is granted at once. */
  synchronized Reservation reserve(Share share, long size, Runnable onGranted) {
    var reservation = new Reservation(share, size, onGranted);
    if (!admit(reservation)) {
      waiting.add(reservation);
    }
    return reservation;
  }

  /** Grants the memory if it is free and no earlier request waits for it. */
  private boolean admit(Reservation reservation) {
    var share = reservation.share;
    if (!full) {
      share.full = share.full || !reservation.fitsShare();
      full = !share.full && !reservation.fits();
    }
    if (full || share.full) {
      return false;
    }
    reservation.grant();
    return true;
  }

  synchronized boolean isUsedBy(Share share) {
    return share.bytes > 0;
  }

  synchronized boolean isFull() {
    return full;
  }

  private synchronized List<Reservation> releaseAndGrant(Reservation leaving) {
    if (!waiting.remove(leaving)) {
      bytes -= leaving.size;
      leaving.share.bytes -= leaving.size;
    }
    full = false;
    leaving.share.full = false;
    var next = new ArrayList<Reservation>();
    for (var iterator = waiting.iterator(); iterator.hasNext() && !full;) {
      var first = iterator.next();
      if (admit(first)) {
        iterator.remove();
        next.add(first);
      }
    }
    return next;
  }
}
