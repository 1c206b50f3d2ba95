package dev.keelson.bench.campaign;

import dev.keelson.base.time.SystemTime;
import dev.keelson.bench.campaign.judge.Verdict;
import dev.keelson.bench.campaign.record.RecordFiles;
import java.lang.management.ManagementFactory;
import java.util.function.Consumer;

/** Prints what happens, with the time of day and the load average, and keeps it beside the records. */
record Progress(RecordFiles files, Consumer<String> terminal) {
  void log(String text) {
    var line = "%s [load %.0f] %s".formatted(Verdict.timeOfDay(SystemTime.CLOCK.millis()),
        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(), text);
    terminal.accept(line);
    files.append("progress.log", line);
  }
}
