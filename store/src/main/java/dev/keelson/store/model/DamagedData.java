package dev.keelson.store.model;

import java.io.IOException;

/**
 * A member's store or log is corrupt or incomplete, so that only another copy helps. A full disk, missing permissions,
 * a lock, a missing mount and a newer format are not damage.
 */
public final class DamagedData extends IOException {
  private static final long serialVersionUID = 1;

  public DamagedData(String message) {
    super(message);
  }

  public DamagedData(String message, Throwable cause) {
    super(message, cause);
  }

  /** Whether that failure is damage, or was caused by it. */
  public static boolean isCauseOf(Throwable failure) {
    return failure instanceof DamagedData || (failure.getCause() != null && isCauseOf(failure.getCause()));
  }
}
