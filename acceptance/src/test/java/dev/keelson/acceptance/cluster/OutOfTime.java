package dev.keelson.acceptance.cluster;

import org.jspecify.annotations.Nullable;

/**
 * A test gave up waiting, and has seen no wrong answer. A slow machine can cause that, so {@code ./dev test} gives a
 * class that failed only in this way a second try. It finds this type's name in the reports.
 */
public final class OutOfTime extends AssertionError {
  public OutOfTime(String message) {
    this(message, null);
  }

  public OutOfTime(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
