package dev.keelson.serving.http.h2;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Memory for large requests: first come, first served, and for the whole of one at a time. So whoever was let in can
 * send the rest. If it were taken as bytes arrive, the beginnings of many requests could fill it, and none would ever
 * end.
 * Any thread.
 *
 * <p>One connection gets half of it, so that others need not wait for all that it sends. One request may always go on,
 * however large.
 */
public final class ReservationQueue {
  private final long bytesMax;
  private final Set<Reservation> waiting = new LinkedHashSet<>();
  private long bytes;
  /** Whether somebody waits for memory that others have, not for his own connection's. */
  private boolean full;

  ReservationQueue(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** What a connection has. Guarded by the queue. */
  static final class Share {
    private long bytes;
    /** Whether somebody waits for memory that his own connection has. Small ones behind him would always pass. */
    private boolean full;
  }

  /** A request's place in the queue, and later its memory. */
  public final class Reservation {
    private final Share share;
    private final long size;
    private final Runnable later;
    private boolean granted;

    private Reservation(Share share, long size, Runnable later) {
      this.share = share;
      this.size = size;
      this.later = later;
    }

    public boolean isGranted() {
      synchronized (ReservationQueue.this) {
        return granted;
      }
    }

    /** Leaves memory or place to others. To be called once. */
    public void release() {
      leave(this).forEach(next -> next.later.run());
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

  /** @param later runs when the memory is granted, on any thread; not if that is so at once */
  synchronized Reservation reserve(Share share, long size, Runnable later) {
    var reservation = new Reservation(share, size, later);
    if (!admit(reservation)) {
      waiting.add(reservation);
    }
    return reservation;
  }

  /** Grants the memory if it is there, and nobody waits for it who came before. */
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

  private synchronized List<Reservation> leave(Reservation leaving) {
    if (!waiting.remove(leaving)) {
      bytes -= leaving.size;
      leaving.share.bytes -= leaving.size;
    }
    full = false;
    leaving.share.full = false;
    var next = new ArrayList<Reservation>();
    for (var places = waiting.iterator(); places.hasNext() && !full;) {
      var first = places.next();
      if (admit(first)) {
        places.remove();
        next.add(first);
      }
    }
    return next;
  }
}
