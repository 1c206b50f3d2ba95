package dev.keelson.agent.pod.probe;

import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.probe.ProbeLoop.Pending;
import dev.keelson.agent.pod.probe.ProbeResult.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Schedules the probes of one container. Only the owner thread of {@link ProbeLoop} calls it.
 *
 * <p>The startup probe runs alone; the others start when it has succeeded. After a startup or liveness probe has
 * failed, the container is stopped, and only its readiness is probed until it has ended.
 */
final class ProbedContainer {
  private static final String UNHEALTHY = "Unhealthy";

  private final ProbeLoop probeLoop;
  private final String name;
  private final Map<ProbeKind, ConfiguredProbe> probes = new EnumMap<>(ProbeKind.class);
  private final Instant startedAt;
  private final Consumer<Signal> signals;
  private final BiConsumer<String, String> warn;
  private final Map<ProbeKind, Pending> pending = new EnumMap<>(ProbeKind.class);
  private boolean stopped;

  ProbedContainer(ProbeLoop probeLoop, String name, List<ConfiguredProbe> probes, Instant startedAt,
      Consumer<Signal> signals, BiConsumer<String, String> warn) {
    this.probeLoop = probeLoop;
    this.name = name;
    probes.forEach(each -> this.probes.put(each.settings().kind(), each));
    this.startedAt = startedAt;
    this.signals = signals;
    this.warn = warn;
  }

  record ConfiguredProbe(ProbeSettings settings, ProbeHandler handler) {}

  /**
   * Schedules the first probes.
   *
   * @param started whether the startup probe has already passed
   * @param jitter the fraction of its period, from 0 to 1, by which each first probe is delayed
   */
  void begin(boolean started, double jitter) {
    if (started) {
      probes.remove(ProbeKind.STARTUP);
    }
    if (probes.containsKey(ProbeKind.STARTUP)) {
      scheduleFirst(ProbeKind.STARTUP, jitter);
    } else {
      scheduleOthers(jitter);
    }
  }

  /** Cancels all probes except readiness, because the container is being stopped. */
  void keepOnlyReadiness() {
    for (var kind : List.of(ProbeKind.STARTUP, ProbeKind.LIVENESS)) {
      probes.remove(kind);
      var open = pending.remove(kind);
      if (open != null) {
        open.cancel();
      }
    }
  }

  void stop() {
    stopped = true;
    pending.values().forEach(Pending::cancel);
  }

  private void scheduleOthers(double jitter) {
    scheduleFirst(ProbeKind.LIVENESS, jitter);
    scheduleFirst(ProbeKind.READINESS, jitter);
  }

  private void scheduleFirst(ProbeKind kind, double jitter) {
    var probe = probes.get(kind);
    if (probe != null) {
      var due = startedAt.plus(probe.settings().delay());
      var offset = Duration.ofNanos((long) (probe.settings().period().toNanos() * jitter));
      schedule(probe, ProbeCounter.EMPTY, (due.isAfter(probeLoop.now()) ? due : probeLoop.now()).plus(offset));
    }
  }

  private void schedule(ConfiguredProbe probe, ProbeCounter probeCounter, Instant due) {
    var kind = probe.settings().kind();
    pending.put(kind, probeLoop.after(Duration.between(probeLoop.now(), due), () ->
        pending.put(kind, probeLoop.execute(probe.handler(), result -> onResult(probe, probeCounter, result, due)))));
  }

  private void onResult(ConfiguredProbe probe, ProbeCounter probeCounter, ProbeResult result, Instant due) {
    if (stopped || !probes.containsKey(probe.settings().kind())) {
      return;
    }
    if (!result.equals(ProbeResult.SUSPENDED)) {
      report(probe.settings().kind(), result);
    }
    var counted = result.verdict() == Verdict.UNKNOWN ? probeCounter
        : probeCounter.count(result.verdict() != Verdict.FAILURE, probe.settings());
    if (counted.reported().equals(probeCounter.reported())
        || signalAndContinue(probe.settings(), result, counted.last())) {
      schedule(probe, counted, next(due, probe.settings().period()));
    }
  }

  /** Returns the next run, at most one period from now, so that a clock that was set back does not stall a probe. */
  private Instant next(Instant due, Duration period) {
    var now = probeLoop.now();
    var next = due.plus(period);
    var latest = now.plus(period);
    return next.isBefore(now) ? now : next.isAfter(latest) ? latest : next;
  }

  private void report(ProbeKind kind, ProbeResult result) {
    switch (result.verdict()) {
      case SUCCESS -> { }
      case WARNING -> warn.accept("ProbeWarning", kind.title() + " probe warning: " + result.text());
      case FAILURE -> warn.accept(UNHEALTHY, kind.title() + " probe failed: " + result.text());
      case UNKNOWN -> warn.accept(UNHEALTHY,
          kind.title() + " probe errored and resulted in unknown state: " + result.text());
    }
  }

  /** Signals that a threshold was reached, and returns whether the probe continues. */
  private boolean signalAndContinue(ProbeSettings probe, ProbeResult result, boolean passed) {
    if (probe.kind() == ProbeKind.READINESS) {
      signals.accept(new Signal.Probed(name, passed));
      return true;
    }
    if (!passed) {
      keepOnlyReadiness();
      signals.accept(new Signal.ProbeFailed(name, probe.kind().text(), result.text(), probe.grace()));
      return false;
    }
    if (probe.kind() == ProbeKind.STARTUP) {
      signals.accept(new Signal.StartupProbePassed(name));
      scheduleOthers(0);
      return false;
    }
    return true;
  }
}
