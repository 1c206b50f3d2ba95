package dev.keelson.agent.linux;

import java.util.concurrent.TimeUnit;
import jnr.ffi.LibraryLoader;
import jnr.ffi.annotations.Out;

/** The kernel's CLOCK_BOOTTIME: it is the same for all processes, cannot be set, and counts during a suspend. */
public final class BootClock {
  private static final int CLOCK_BOOTTIME = 7;
  private static final Functions LIBC = LibraryLoader.create(Functions.class).load("c");

  private BootClock() {}

  /** Functions of the C library. */
  public interface Functions {
    int clock_gettime(int clock, @Out long[] secondsAndNanos);
  }

  public static long nanos() {
    var time = new long[2];
    if (LIBC.clock_gettime(CLOCK_BOOTTIME, time) != 0) {
      throw new IllegalStateException("the kernel has no CLOCK_BOOTTIME");
    }
    return TimeUnit.SECONDS.toNanos(time[0]) + time[1];
  }
}
