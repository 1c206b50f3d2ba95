package dev.keelson.agent.runtime.gc;

import dev.keelson.agent.node.machine.Capacity;

/**
 * The limits for disk usage by images, in percent: above the first one, images are deleted until the usage is below the
 * second (kubelet's imageGCHighThresholdPercent and imageGCLowThresholdPercent).
 */
public record ImageGcThresholds(int high, int low) {
  public static final ImageGcThresholds DEFAULT = new ImageGcThresholds(85, 80);

  private static final int ALL = 100;

  public ImageGcThresholds {
    if (low < 0 || high > ALL || low >= high) {
      throw new IllegalArgumentException("invalid image garbage collection thresholds: low (" + low
          + ") must be less than high (" + high + "), and both between 0 and 100");
    }
  }

  /** Returns 0 if there is enough space. As in kubelet, a threshold of 100 turns the collection off. */
  long bytesToFree(Capacity disk) {
    boolean full = high < ALL && disk.capacity() > 0 && ALL - disk.available() * ALL / disk.capacity() >= high;
    return full ? Math.max(0, disk.capacity() / ALL * (ALL - low) - disk.available()) : 0;
  }
}
