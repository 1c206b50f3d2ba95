package dev.keelson.api.etcd.quota;

/**
 * How much a member may store ({@code --quota-backend-bytes}).
 *
 * @param bytesMax as configured: 0 = the default, negative = no limit
 */
public record Quota(long bytesMax) {
  /** etcd's {@code DefaultQuotaBytes}. */
  public static final long DEFAULT_BYTES = 2L << 30;

  /**
   * Free disk space that writes need: enough to flush the memory tables once and to allocate log segments, so that a
   * full disk never interrupts a write.
   */
  static final long DISK_FREE_BYTES_MIN = 128L << 20;

  public long effectiveBytes() {
    return bytesMax == 0 ? DEFAULT_BYTES : bytesMax;
  }

  /** Whether a request of that cost fits. A request without cost always fits. */
  public boolean allows(long cost, Space space) {
    return cost == 0 || (isWithin(space.storedBytes() + cost) && !isDiskShort(space));
  }

  public boolean isWithin(long bytes) {
    return bytesMax < 0 || bytes < effectiveBytes();
  }

  /** Whether a member that is about to step aside can still serve while its clients move to others. */
  static boolean hasReserve(Space space) {
    return space.diskFreeBytes() > DISK_FREE_BYTES_MIN / 2;
  }

  /** Whether the disk is too full for writes, regardless of the quota. */
  static boolean isDiskShort(Space space) {
    return space.diskFreeBytes() <= DISK_FREE_BYTES_MIN;
  }
}
