package dev.keelson.setup.machine;

/**
 * What systemd reports about a unit.
 *
 * @param installed whether its file exists and is not masked
 * @param active systemd's ActiveState: active, activating, deactivating, inactive or failed
 * @param sub systemd's SubState, such as running, start or auto-restart
 * @param restarts automatic restarts since it was last started by hand
 */
public record UnitState(boolean installed, boolean enabled, String active, String sub, int restarts) {
  /** Whether the program runs; it need not be ready. */
  public boolean isActive() {
    return active.equals("active") || sub.equals("start");
  }

  /** Whether the program neither runs nor is about to be restarted. */
  public boolean isStopped() {
    return active.equals("inactive") || active.equals("failed");
  }

  /** Whether the program has exited with an error, even if systemd is going to restart it. */
  public boolean hasFailed() {
    return active.equals("failed") || sub.startsWith("auto-restart");
  }
}
