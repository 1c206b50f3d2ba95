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
  private final Map<ProbeKind, Asking> probes = new EnumMap<>(ProbeKind.class);
  private final Instant since;
  private final Consumer<Signal> signals;
  private final BiConsumer<String, String> warn;
  private final Map<ProbeKind, Pending> pending = new EnumMap<>(ProbeKind.class);
  private boolean over;

  /** {@code since} is the container's start time. */
  ProbedContainer(ProbeLoop probeLoop, String name, List<Asking> probes, Instant since, Consumer<Signal> signals,
      BiConsumer<String, String> warn) {
    this.probeLoop = probeLoop;
    this.name = name;
    probes.forEach(each -> this.probes.put(each.probe().kind(), each));
    this.since = since;
    this.signals = signals;
    this.warn = warn;
  }

  record Asking(ProbeSettings probe, ProbeHandler handler) {}

  /**
   * Schedules the first probes.
   *
   * @param started whether the startup probe has already passed
   * @param lateness the fraction of its period, from 0 to 1, by which each first probe is delayed
   */
  void begin(boolean started, double lateness) {
    if (started) {
      probes.remove(ProbeKind.STARTUP);
    }
    if (probes.containsKey(ProbeKind.STARTUP)) {
      first(ProbeKind.STARTUP, lateness);
    } else {
      others(lateness);
    }
  }

  /** Cancels all probes except readiness, because the container is being stopped. */
  void ending() {
    for (var kind : List.of(ProbeKind.STARTUP, ProbeKind.LIVENESS)) {
      probes.remove(kind);
      var open = pending.remove(kind);
      if (open != null) {
        open.cancel();
      }
    }
  }

  void end() {
    over = true;
    pending.values().forEach(Pending::cancel);
  }

  private void others(double lateness) {
    first(ProbeKind.LIVENESS, lateness);
    first(ProbeKind.READINESS, lateness);
  }

  private void first(ProbeKind kind, double lateness) {
    var asking = probes.get(kind);
    if (asking != null) {
      var due = since.plus(asking.probe().delay());
      var put = Duration.ofNanos((long) (asking.probe().period().toNanos() * lateness));
      ask(asking, ProbeCounter.EMPTY, (due.isAfter(probeLoop.now()) ? due : probeLoop.now()).plus(put));
    }
  }

  private void ask(Asking asking, ProbeCounter probeCounter, Instant due) {
    var kind = asking.probe().kind();
    pending.put(kind, probeLoop.after(Duration.between(probeLoop.now(), due), () ->
        pending.put(kind, probeLoop.ask(asking.handler(), answer -> answered(asking, probeCounter, answer, due)))));
  }

  private void answered(Asking asking, ProbeCounter probeCounter, ProbeResult answer, Instant due) {
    if (over || !probes.containsKey(asking.probe().kind())) {
      return;
    }
    if (!answer.equals(ProbeResult.SUSPENDED)) {
      report(asking.probe().kind(), answer);
    }
    var counted = answer.verdict() == Verdict.UNKNOWN ? probeCounter
        : probeCounter.count(answer.verdict() != Verdict.FAILURE, asking.probe());
    if (counted.reported().equals(probeCounter.reported()) || goesOn(asking.probe(), answer, counted.last())) {
      ask(asking, counted, next(due, asking.probe().period()));
    }
  }

  /** Returns the next run, at most one period from now, so that a clock that was set back does not stall a probe. */
  private Instant next(Instant due, Duration period) {
    var now = probeLoop.now();
    var next = due.plus(period);
    var latest = now.plus(period);
    return next.isBefore(now) ? now : next.isAfter(latest) ? latest : next;
  }

  private void report(ProbeKind kind, ProbeResult answer) {
    switch (answer.verdict()) {
      case SUCCESS -> { }
      case WARNING -> warn.accept("ProbeWarning", kind.title() + " probe warning: " + answer.text());
      case FAILURE -> warn.accept(UNHEALTHY, kind.title() + " probe failed: " + answer.text());
      case UNKNOWN -> warn.accept(UNHEALTHY,
          kind.title() + " probe errored and resulted in unknown state: " + answer.text());
    }
  }

  /** Signals that a threshold was reached, and returns whether the probe continues. */
  private boolean goesOn(ProbeSettings probe, ProbeResult answer, boolean well) {
    if (probe.kind() == ProbeKind.READINESS) {
      signals.accept(new Signal.Probed(name, well));
      return true;
    }
    if (!well) {
      ending();
      signals.accept(new Signal.ProbeFailed(name, probe.kind().text(), answer.text(), probe.grace()));
      return false;
    }
    if (probe.kind() == ProbeKind.STARTUP) {
      signals.accept(new Signal.StartupProbePassed(name));
      others(0);
      return false;
    }
    return true;
  }
}
