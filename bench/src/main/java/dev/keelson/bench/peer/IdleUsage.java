package dev.keelson.bench.peer;

import dev.keelson.base.time.Time;
import dev.keelson.bench.measure.Window;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * The total resource usage of idle processes.
 *
 * <p>Disk writes are those of the whole block device, with the file system's journal, so the machine must be idle.
 * Linux's count for a process would not do: it charges a whole folio, up to 2 MB, for each small write.
 *
 * @param cpuPercent the CPU usage in percent of one core
 * @param memory the memory at the end of the measurement
 * @param diskMegabytesPerHour empty if the directory is not on a block device
 */
public record IdleUsage(double cpuPercent, Memory memory, OptionalDouble diskMegabytesPerHour) {
  /** See Documentation/block/stat.rst of Linux. */
  private static final int WRITTEN_SECTORS = 6;

  private static final int SECTOR_BYTES = 512;

  /** Measures processes that keep their data in {@code under}. */
  public static IdleUsage measure(List<Long> pids, Path under, Window window, Time time)
      throws IOException, InterruptedException {
    time.pause(window.warmUp());
    var writtenBefore = writtenBytes(under);
    long began = time.monotonicNanos();
    var before = ProcReading.of(pids);
    time.pause(window.measured());
    var after = ProcReading.of(pids);
    double seconds = time.secondsSince(began);
    var perHour = writtenBytes(under).stream()
        .mapToDouble(written -> (written - writtenBefore.orElseThrow()) / 1e6 * 3600 / seconds).findAny();
    return new IdleUsage((after.cpuNanos() - before.cpuNanos()) / 1e7 / seconds, Memory.of(pids), perHour);
  }

  /** Includes what is still in the page cache. */
  private static OptionalLong writtenBytes(Path under) throws IOException, InterruptedException {
    var device = Programs.run(List.of("stat", "--dereference", "--format=%Hd:%Ld", under.toString())).strip();
    var statistics = Path.of("/sys/dev/block", device, "stat");
    if (!Files.exists(statistics)) {
      return OptionalLong.empty();
    }
    Programs.run(List.of("sync", "--file-system", under.toString()));
    var fields = Files.readString(statistics).strip().split("\\s+", -1);
    return OptionalLong.of(Long.parseLong(fields[WRITTEN_SECTORS]) * SECTOR_BYTES);
  }
}
