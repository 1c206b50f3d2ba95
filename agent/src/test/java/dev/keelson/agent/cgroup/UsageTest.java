package dev.keelson.agent.cgroup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.cgroup.Usage.Memory;
import dev.keelson.agent.cgroup.Usage.Throttling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both versions tell the same in other files. */
final class UsageTest {
  private static final Usage EXPECTED =
      new Usage(5_000_000_000L, new Memory(1_000, 300, 200, 800, 7, 1, 0, 6), new Throttling(10, 2, 3_000_000), 4, 1);

  @TempDir
  private Path directory;

  private void write(String file, String... lines) throws IOException {
    var path = directory.resolve(file);
    Files.createDirectories(path.resolveSibling("."));
    Files.write(path, List.of(lines));
  }

  @Test
  void of_the_first_version() throws IOException {
    write("cpu/g/cpu.stat", "nr_periods 10", "nr_throttled 2", "throttled_time 3000000");
    write("cpuacct/g/cpuacct.usage", "5000000000");
    write("memory/g/memory.usage_in_bytes", "1000");
    write("memory/g/memory.limit_in_bytes", "9223372036854771712");
    write("memory/g/memory.oom_control", "oom_kill_disable 0", "under_oom 0", "oom_kill 1");
    write("memory/g/memory.stat", "total_cache 800", "total_rss 200", "total_inactive_file 300", "total_pgfault 7",
        "total_pgmajfault 1", "total_swap 6");
    write("pids/g/pids.current", "4");
    write("blkio/g/blkio.throttle.io_service_bytes_recursive", "254:0 Read 4096", "254:0 Write 1", "254:16 Read 4",
        "Total 4101");
    write("blkio/g/blkio.throttle.io_serviced_recursive", "254:0 Read 2", "254:0 Write 1", "Total 3");
    var tree = new CgroupV1Tree(Map.of("cpu", directory.resolve("cpu"), "cpuacct", directory.resolve("cpuacct"),
        "memory", directory.resolve("memory"), "pids", directory.resolve("pids"), "blkio", directory.resolve("blkio")));
    assertEquals(Optional.of(EXPECTED), tree.usage("g"));
    assertEquals(new IoStats(4_100, 1, 2, 1), tree.ioStats("g"));
    assertEquals(Optional.empty(), tree.usage("missing"));

    write("memory/g/memory.limit_in_bytes", "9223372036854759424");
    assertEquals(Optional.of(EXPECTED), tree.usage("g"), "no limit, with pages of 16 KB");
  }

  @Test
  void the_root_group_of_version_2_has_only_memory_stat() throws IOException {
    write("memory.stat", "anon 200", "file 800", "inactive_file 300");
    assertEquals(700, new CgroupV2Tree(directory).usage("").orElseThrow().memory().workingSetBytes());
  }

  @Test
  void stalls_are_read_where_the_kernel_measures_them() throws IOException {
    write("cpu.pressure", "some avg10=1.50 avg60=0.25 avg300=0.00 total=77");
    write("io.pressure", "some avg10=0.00 avg60=0.00 avg300=0.00 total=0", "full avg10=1 avg60=2 avg300=3 total=4");
    assertEquals(Map.of("cpu",
        new PressureStalls(new PressureStalls.Share(1.5, 0.25, 0, 77), PressureStalls.Share.NONE),
        "io", new PressureStalls(PressureStalls.Share.NONE, new PressureStalls.Share(1, 2, 3, 4))),
        new CgroupV2Tree(directory).usage("").orElseThrow().stalls());
  }

  @Test
  void of_the_second_version() throws IOException {
    write("g/cpu.stat", "usage_usec 5000000", "nr_periods 10", "nr_throttled 2", "throttled_usec 3000");
    write("g/memory.current", "1000");
    write("g/memory.swap.current", "6");
    write("g/memory.max", "max");
    write("g/memory.stat", "anon 200", "file 800", "inactive_file 300", "pgfault 7", "pgmajfault 1");
    write("g/memory.events", "oom 1", "oom_kill 1");
    write("g/pids.current", "4");
    write("g/io.stat", "254:0 rbytes=4096 wbytes=1 rios=2 wios=1 dbytes=0 dios=0", "254:16 rbytes=4 wbytes=0");
    var tree = new CgroupV2Tree(directory);
    assertEquals(Optional.of(EXPECTED), tree.usage("g"));
    assertEquals(new IoStats(4_100, 1, 2, 1), tree.ioStats("g"));
    assertEquals(Optional.empty(), tree.usage("missing"));
  }
}
