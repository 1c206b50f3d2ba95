package dev.keelson.bench.campaign;

import static dev.keelson.base.time.SystemTime.CLOCK;

import dev.keelson.bench.campaign.plan.Kind;
import dev.keelson.bench.campaign.record.RecordFiles;
import dev.keelson.bench.campaign.record.Span;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records each fault and operation, and tracks the active ones. Thread-safe. */
final class Timeline {
  /** A step of the plan, with the numbers of its machines, or 0. */
  record Fault(Kind kind, int machine, int peer) {
    Fault as(Kind other) {
      return new Fault(other, machine, peer);
    }

    String name() {
      return Span.name(kind, machine, peer);
    }
  }

  record Active(Fault fault, long since) {}

  private final List<Active> active = new CopyOnWriteArrayList<>();
  private final RecordFiles files;
  private final Progress progress;

  Timeline(RecordFiles files, Progress progress) {
    this.files = files;
    this.progress = progress;
  }

  /** Runs the three actions, and records the time before, between and after them. */
  void record(Fault fault, Action inject, Action hold, Action heal) throws IOException, InterruptedException {
    progress.log("  begin " + fault.name());
    var entry = new Active(fault, CLOCK.millis());
    active.add(entry);
    inject.run();
    long injected = CLOCK.millis();
    hold.run();
    long healing = CLOCK.millis();
    heal.run();
    files.append(RecordFiles.TIMELINE, new Span(fault.kind(), fault.machine(), fault.peer(), entry.since(), injected,
        healing, CLOCK.millis()).line());
    active.remove(entry);
    progress.log("  end   " + fault.name());
  }

  List<Active> active() {
    return List.copyOf(active);
  }

  /** Whether an operator could log in and work there. */
  boolean isUsable(int machine) {
    return active.stream().map(Active::fault).filter(fault -> fault.machine() == machine).noneMatch(fault ->
        List.of(Kind.POWER, Kind.SHUTDOWN, Kind.HALT, Kind.PAUSE, Kind.HANG, Kind.DISK_FREEZE).contains(fault.kind()));
  }

  static void sleepUntil(long time) throws InterruptedException {
    Thread.sleep(Math.max(0, time - CLOCK.millis()));
  }
}
