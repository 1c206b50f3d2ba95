package dev.keelson.agent.cgroup;

import static dev.keelson.agent.cgroup.CgroupDriver.CGROUPFS;
import static dev.keelson.agent.cgroup.CgroupDriver.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DriverChoiceTest {
  @TempDir
  private Path root;

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).resolveSibling("."));
    Files.writeString(root.resolve(file), text + "\n");
  }

  private void mount(String... controllers) throws IOException {
    write("proc/self/mountinfo", Stream.of(controllers)
        .map(name -> "50 40 0:30 / " + root.resolve(name) + " rw - cgroup cgroup rw," + name)
        .collect(Collectors.joining("\n")));
  }

  @BeforeEach
  void boot() throws IOException {
    mount("cpu", "memory", "pids");
    write("proc/1/comm", "systemd");
    Files.createDirectories(root.resolve("run/systemd/system"));
  }

  private CgroupDriver automatic(String ociRuntime) throws IOException {
    return DriverChoice.read(root, Optional.empty()).forManagedRuntime(ociRuntime);
  }

  private static void assertRefused(String words, Executable choice) {
    var refusal = assertThrows(IOException.class, choice).toString();
    assertTrue(refusal.contains(words), refusal);
  }

  @Test
  void systemd_is_the_default_where_it_is_the_init() throws IOException {
    assertEquals(SYSTEMD, automatic("runc"));
    write("proc/1/comm", "tini");
    assertEquals(CGROUPFS, automatic("runc"));
    assertRefused("systemd is not the init", () -> DriverChoice.read(root, Optional.of(SYSTEMD))
        .forManagedRuntime("runc"));
    assertRefused("configure it for cgroupfs",
        () -> DriverChoice.read(root, Optional.empty()).forExternalRuntime(Optional.of(SYSTEMD)));
  }

  @Test
  void an_upgraded_node_keeps_cgroupfs_until_its_containers_have_exited() throws IOException {
    write("memory/kubepods/burstable/pod1/aa/cgroup.procs", "17");
    assertEquals(CGROUPFS, automatic("runc"));
    write("memory/kubepods/burstable/pod1/aa/cgroup.procs", "");
    assertEquals(SYSTEMD, automatic("runc"));
  }

  @Test
  void a_changed_flag_waits_for_running_containers_too() throws IOException {
    assertEquals(CGROUPFS, DriverChoice.read(root, Optional.of(CGROUPFS)).forManagedRuntime("runc"));
    write("memory/kubepods.slice/kubepods-pod1.slice/cri-containerd-aa.scope/cgroup.procs", "17");
    assertEquals(SYSTEMD, DriverChoice.read(root, Optional.of(CGROUPFS)).forManagedRuntime("runc"));
  }

  @Test
  void crun_needs_a_system_bus() throws IOException {
    assertEquals(CGROUPFS, automatic("/usr/bin/crun"));
    assertRefused("package dbus", () -> DriverChoice.read(root, Optional.of(SYSTEMD)).forManagedRuntime("crun"));
    write("run/dbus/system_bus_socket", "");
    assertEquals(SYSTEMD, automatic("/usr/bin/crun"));
  }

  @Test
  void a_missing_controller_is_reported_first() throws IOException {
    mount("cpu", "pids");
    assertRefused("the memory cgroup controller is not enabled: add cgroup_enable=memory", () -> automatic("runc"));
  }

  @ParameterizedTest
  @CsvSource({", SYSTEMD, SYSTEMD", ", CGROUPFS, CGROUPFS", "SYSTEMD, , SYSTEMD", ", , CGROUPFS"})
  void another_runtime_decides_before_the_flag(
      @Nullable CgroupDriver flag, @Nullable CgroupDriver runtime, CgroupDriver expected) throws IOException {
    assertEquals(expected, new DriverChoice(Optional.ofNullable(flag), Set.of(), true, true)
        .forExternalRuntime(Optional.ofNullable(runtime)));
  }

  @Test
  void a_flag_that_contradicts_the_runtime_is_refused() {
    assertRefused("--cgroup-driver=cgroupfs: the container runtime uses the cgroup driver systemd",
        () -> new DriverChoice(Optional.of(CGROUPFS), Set.of(), true, true).forExternalRuntime(Optional.of(SYSTEMD)));
  }
}
