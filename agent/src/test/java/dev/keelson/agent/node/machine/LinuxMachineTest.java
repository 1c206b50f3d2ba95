package dev.keelson.agent.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.node.MachineIds;
import dev.keelson.orchestrator.value.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LinuxMachineTest {
  @TempDir
  private Path directory;

  private void write(String file, String text) throws IOException {
    var path = directory.resolve(file);
    Files.createDirectories(path.resolveSibling("."));
    Files.writeString(path, text);
  }

  @BeforeEach
  void machine() throws IOException {
    write("proc/cpuinfo", "processor\t: 0\nmodel name\t: processor\n\nprocessor\t: 1\n");
    write("proc/meminfo", "MemTotal:       24684096 kB\nMemFree:        21298384 kB\nMemAvailable:   23979268 kB\n");
    write("proc/loadavg", "0.52 0.40 0.36 3/412 30211\n");
    write("proc/sys/kernel/pid_max", "4194304\n");
    write("proc/sys/kernel/threads-max", "192000\n");
    write("proc/sys/kernel/osrelease", "6.18.44\n");
    write("proc/sys/kernel/random/boot_id", "b7d6\n");
    write("etc/machine-id", "3d12\n");
    write("etc/os-release", "NAME=\"Debian GNU/Linux\"\nPRETTY_NAME=\"Debian GNU/Linux 12 (bookworm)\"\n");
    write("sys/kernel/mm/hugepages/hugepages-2048kB/nr_hugepages", "3\n");
    write("sys/kernel/mm/hugepages/hugepages-1048576kB/nr_hugepages", "0\n");
  }

  private MachinePaths places() {
    return new MachinePaths(directory.resolve("proc"), directory.resolve("sys"), directory.resolve("etc"));
  }

  @Test
  void a_machine_has_what_its_kernel_says() throws IOException {
    var machine = LinuxMachine.open(places(), directory);
    var capacity = machine.capacity(110);
    assertEquals(Map.of("cpu", "2", "memory", "24684096Ki", "hugepages-2Mi", "6291456", "hugepages-1Gi", "0",
        "pods", "110", "ephemeral-storage", Files.getFileStore(directory).getTotalSpace() / 1024 + "Ki"), capacity);
    assertEquals(new MachineIds("3d12", "3d12", "b7d6"), machine.ids());
    var form = machine.machine("containerd://1.6.20", "v1.32.0");
    assertEquals("Debian GNU/Linux 12 (bookworm)", form.osImage());
    assertEquals("6.18.44", form.kernelVersion());
    assertEquals(0, form.swapBytes());
    write("proc/meminfo", "SwapCached:  1 kB\nSwapTotal:  8 kB\nSwapFree:  3 kB\n");
    assertEquals(8_192, machine.machine("containerd://1.6.20", "v1.32.0").swapBytes());
  }

  @Test
  void pods_may_not_have_what_keeps_the_node_alive() {
    var capacity = Map.of("cpu", "2", "memory", "24684096Ki", "ephemeral-storage", "1000Ki", "pods", "110");
    assertEquals(Map.of("cpu", "2", "memory", "24581696Ki", "ephemeral-storage", "921600", "pods", "110"),
        Allocatable.of(capacity, new Reserve(Map.of(), Quantity.parse("100Mi"), Quantity.parse("102400"))));
    var greedy = new Reserve(Map.of("cpu", Quantity.parse("500m"), "memory", Quantity.parse("1Ti")),
        Quantity.parse("100Mi"), Quantity.ZERO);
    assertEquals("1500m", Allocatable.of(capacity, greedy).get("cpu"));
    assertEquals("0", Allocatable.of(capacity, greedy).get("memory"));
  }

  @Test
  void huge_pages_are_not_allocatable_as_memory() throws IOException {
    var allocatable = LinuxMachine.open(places(), directory)
        .allocatable(110, new Reserve(Map.of(), Quantity.ZERO, Quantity.ZERO));
    assertEquals((24_684_096 - 3 * 2_048) + "Ki", allocatable.get("memory"));
    assertEquals("6291456", allocatable.get("hugepages-2Mi"));
  }

  @Test
  void reserved_processes_are_subtracted_from_the_lower_limit_of_the_kernel() throws IOException {
    var machine = LinuxMachine.open(places(), directory);
    var none = new Reserve(Map.of(), Quantity.ZERO, Quantity.ZERO);
    assertEquals(OptionalLong.empty(), machine.allocatableProcesses(none));
    assertEquals(OptionalLong.of(191_000),
        machine.allocatableProcesses(none.plus(Map.of("pid", Quantity.parse("1k")))));
  }

  @Test
  void what_is_free_comes_from_the_kernel_too() throws IOException {
    var files = new SystemFiles(places());
    assertEquals(new Capacity(23_979_268L * 1024, 24_684_096L * 1024), files.memory());
    assertEquals(new Capacity(192_000 - 412, 192_000), files.processes());
  }

  @Test
  void the_kernels_own_numbers_are_read_to_their_end() throws IOException {
    var processes = new SystemFiles(MachinePaths.DEFAULT).processes();
    // No kernel lets anybody have less than 301.
    assertTrue(processes.capacity() > 300 && processes.available() > 0, processes.toString());
  }
}
