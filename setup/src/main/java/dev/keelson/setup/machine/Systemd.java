package dev.keelson.setup.machine;

import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** The service manager of a machine. The message of an IOException has the command and what it printed. */
public interface Systemd {
  /** Whether systemd is process 1. If it is not, no other method may be called. */
  boolean isRunning();

  UnitState state(Unit unit) throws IOException, InterruptedException;

  /** Makes the unit start at boot. */
  void enable(Unit unit) throws IOException, InterruptedException;

  void disable(Unit unit) throws IOException, InterruptedException;

  /** Starts the unit, also one that has failed too often. Does not wait until it is ready. */
  void start(Unit unit) throws IOException, InterruptedException;

  /** Waits until the unit has stopped, and clears its failed state. */
  void stop(Unit unit) throws IOException, InterruptedException;

  /** The unit's last lines in the journal, oldest first, without systemd's own. Empty if there is no journal. */
  List<String> lastLog(Unit unit, Instant since, int lines) throws InterruptedException;
}
