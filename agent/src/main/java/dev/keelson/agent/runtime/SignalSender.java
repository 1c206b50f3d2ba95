package dev.keelson.agent.runtime;

import dev.keelson.agent.pod.Action;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.lifecycle.Loop;
import dev.keelson.agent.pod.lifecycle.Timers;
import dev.keelson.agent.pod.spec.ContainerSpec;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BiConsumer;

/**
 * Passes signals and tasks to the pod lifecycle's {@link Loop}, and events to the API. Only the loop may call
 * {@link #defer}, {@link #handle} and {@link #setTimer}; the methods that post to it are for other threads.
 */
final class SignalSender {
  private final Loop loop;
  private final Timers timers;
  private final BiConsumer<RuntimePod, Signal> signals;
  private final EventRecorder events;
  private final InstantSource clock;

  SignalSender(Loop loop, Timers timers, BiConsumer<RuntimePod, Signal> signals, EventRecorder events,
      InstantSource clock) {
    this.loop = loop;
    this.timers = timers;
    this.signals = signals;
    this.events = events;
    this.clock = clock;
  }

  /** Delivers the signal after the loop's current task. */
  void defer(RuntimePod pod, Signal signal) {
    timers.after(Duration.ZERO, () -> signals.accept(pod, signal));
  }

  /** Delivers the signal at once. */
  void handle(RuntimePod pod, Signal signal) {
    signals.accept(pod, signal);
  }

  Instant now() {
    return clock.instant();
  }

  void post(RuntimePod pod, Signal signal) {
    postTask(pod, () -> signals.accept(pod, signal));
  }

  /** Does not wait for the pod's backlog, because one thread reports the probes of all pods. */
  void postProbeResult(RuntimePod pod, Signal signal) {
    loop.post(() -> signals.accept(pod, signal));
  }

  /** Posts work to the loop. Blocks while the pod has a backlog there. */
  void postTask(RuntimePod pod, Runnable work) {
    loop.post(pod.loopPermits, work);
  }

  /** Sets a timer directly, because the loop must not wait for space in its own queue. */
  void setTimer(Duration delay, Runnable work) {
    timers.after(delay, work);
  }

  /** Posts work that the loop runs after a delay. */
  void postDelayed(Duration delay, Runnable work) {
    loop.post(() -> timers.after(delay, work));
  }

  void warn(RuntimePod pod, String reason, String message) {
    warn(pod.pod(), reason, message);
  }

  void warn(Pod pod, String reason, String message) {
    events.record(pod, EventType.WARNING, reason, message);
  }

  void warn(RuntimePod pod, ContainerSpec container, String reason, String message) {
    events.recordPart(pod.pod(), container.fieldPath(), EventType.WARNING, reason, message);
  }

  void record(RuntimePod pod, Action.RecordEvent event) {
    events.recordPart(pod.pod(), event.fieldPath(), event.warning() ? EventType.WARNING : EventType.NORMAL,
        event.reason(), event.message());
  }
}
