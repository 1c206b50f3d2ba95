package dev.keelson.agent.volume.backup;

import dev.keelson.base.time.SystemTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;

/**
 * A lock in a repository. {@code restic unlock} cannot judge it from a jail: there, the PID of a killed predecessor
 * exists, and that of an administrator's restic does not.
 */
record ResticLock(String time, String hostname, long pid) {
  /** restic's own limit. It renews its locks every five minutes. */
  private static final Duration EXPIRY = Duration.ofMinutes(30);

  boolean isExpired() {
    return OffsetDateTime.parse(time).toInstant().plus(EXPIRY).isBefore(SystemTime.CLOCK.instant());
  }

  /** Whether a killed restic of this machine has left it. No jailed restic may run here meanwhile. */
  boolean isAbandoned() throws IOException {
    return hostname.equals(Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).getFirst())
        && ProcessHandle.of(pid).flatMap(holder -> holder.info().command()).filter(path -> path.contains("restic"))
            .isEmpty();
  }
}
