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

/** Passes results from blocking threads to the loop, and events to the API. Any thread. */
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

  /** From the loop, once it is through with what it does now. */
  void soon(RuntimePod pod, Signal signal) {
    timers.after(Duration.ZERO, () -> signals.accept(pod, signal));
  }

  /** From the loop itself. */
  void handle(RuntimePod pod, Signal signal) {
    signals.accept(pod, signal);
  }

  Instant now() {
    return clock.instant();
  }

  void post(RuntimePod pod, Signal signal) {
    then(pod, () -> signals.accept(pod, signal));
  }

  /** Does not wait for the pod's backlog, because one thread reports the probes of all pods. */
  void postProbeResult(RuntimePod pod, Signal signal) {
    loop.post(() -> signals.accept(pod, signal));
  }

  /** On the loop. Blocks while the pod has a backlog there. */
  void then(RuntimePod pod, Runnable work) {
    loop.post(pod.loopShare, work);
  }

  /** For calls from the loop itself, which must not wait for space in its own inbox. */
  void later(Duration delay, Runnable work) {
    timers.after(delay, work);
  }

  /** On the loop, later. */
  void after(Duration delay, Runnable work) {
    loop.post(() -> timers.after(delay, work));
  }

  void warn(RuntimePod pod, String reason, String message) {
    warn(pod.pod(), reason, message);
  }

  void warn(Pod pod, String reason, String message) {
    events.record(pod, EventType.WARNING, reason, message);
  }

  void warn(RuntimePod pod, ContainerSpec about, String reason, String message) {
    events.recordPart(pod.pod(), about.fieldPath(), EventType.WARNING, reason, message);
  }

  void record(RuntimePod pod, Action.RecordEvent event) {
    events.recordPart(pod.pod(), event.fieldPath(), event.warning() ? EventType.WARNING : EventType.NORMAL,
        event.reason(), event.message());
  }
}
