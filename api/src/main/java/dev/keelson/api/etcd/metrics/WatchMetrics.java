package dev.keelson.api.etcd.metrics;

import dev.keelson.base.meter.Timings;
import dev.keelson.base.time.SystemTime;
import dev.keelson.serving.metrics.Family;
import java.util.List;

/** Times how long the watch loop encodes and queues responses, as etcd's send loop metrics. Thread-safe. */
public final class WatchMetrics {
  private static final String PREFIX = "etcd_debugging_server_watch_send_loop_";

  private final SystemTime time = SystemTime.CLOCK;
  private final Timings batches = Timings.ofDisk();
  private final Timings perEvent = Timings.ofDisk();
  private final Timings control = Timings.ofDisk();
  private final Timings progress = Timings.ofDisk();

  /** Returns the value to pass as {@code start}. */
  public long now() {
    return time.monotonicNanos();
  }

  public void sentEvents(long start, int events) {
    long nanos = now() - start;
    batches.add(nanos);
    perEvent.add(nanos / Math.max(1, events));
  }

  /** Records a response that creates, refuses or cancels a watcher. */
  public void sentControl(long start) {
    control.add(now() - start);
  }

  public void sentProgress(long start) {
    progress.add(now() - start);
  }

  List<Family> families() {
    return List.of(
        Family.histogram(PREFIX + "watch_stream_duration_seconds",
            "Time to send a watch response with events.", batches::histogram),
        Family.histogram(PREFIX + "watch_stream_duration_per_event_seconds",
            "Time to send a watch response, divided by its number of events.", perEvent::histogram),
        Family.histogram(PREFIX + "control_stream_duration_seconds",
            "Time to send a response that creates or cancels a watcher.", control::histogram),
        Family.histogram(PREFIX + "progress_duration_seconds",
            "Time to send a progress notification.", progress::histogram));
  }
}
