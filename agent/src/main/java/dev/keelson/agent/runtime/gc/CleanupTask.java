package dev.keelson.agent.runtime.gc;

import java.time.Duration;

/** The regular cleanup tasks, with kubelet's intervals where it has the task. */
enum CleanupTask {
  RESERVE(Duration.ofSeconds(10)),
  LOGS(Duration.ofSeconds(10)),
  LOG_DISK(Duration.ofSeconds(10)),
  CONTAINERS(Duration.ofMinutes(1)),
  SANDBOXES(Duration.ofMinutes(1)),
  IMAGES(Duration.ofMinutes(5));

  private final Duration period;

  CleanupTask(Duration period) {
    this.period = period;
  }

  Duration period() {
    return period;
  }
}
