package dev.keelson.agent.cgroup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.keelson.orchestrator.value.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups are directories, so plain ones show what would be written to the kernel. */
final class PodCgroupsTest {
  private static final Map<String, String> ALLOCATABLE = Map.of("cpu", "2", "memory", "900Mi");
  private static final Quantity FREE = Quantity.parse("100Mi");

  @TempDir
  private Path directory;

  @BeforeEach
  void mount() throws IOException {
    for (var controller : Set.of("cpu", "memory", "pids", "cpuset")) {
      Files.createDirectory(directory.resolve(controller));
    }
    Files.writeString(directory.resolve("cpuset/cpuset.cpus"), "0-1\n");
    Files.writeString(directory.resolve("cpuset/cpuset.mems"), "0\n");
  }

  private PodCgroups split() throws IOException {
    return split(-1);
  }

  private PodCgroups split(long podPidsMax) throws IOException {
    return PodCgroups.open(new CgroupV1Tree(Map.of("cpu", directory.resolve("cpu"), "memory",
        directory.resolve("memory"),
        "pids", directory.resolve("pids"), "cpuset", directory.resolve("cpuset"))), ALLOCATABLE, FREE, podPidsMax);
  }

  private String read(String file) throws IOException {
    return Files.readString(directory.resolve(file)).strip();
  }

  @Test
  void the_tree_of_the_first_version_is_where_tutorials_look_for_it() throws IOException {
    var groups = split();
    assertEquals("2048", read("cpu/kubepods/cpu.shares"));
    assertEquals("1048576000", read("memory/kubepods/memory.limit_in_bytes"));
    assertEquals("2", read("cpu/kubepods/besteffort/cpu.shares"));

    assertEquals("/kubepods/burstable/podb", groups.prepare(Pods.of("b", "{'requests': {'cpu': '100m'}}")));
    assertEquals("/kubepods/besteffort/pode", groups.prepare(Pods.of("e", "{}")));
    assertEquals("/kubepods/podg", groups.prepare(Pods.defaulted("g", "{'limits': {'cpu': '1', 'memory': '64Mi'}}")));

    assertEquals("102", read("cpu/kubepods/burstable/podb/cpu.shares"));
    assertEquals("102", read("cpu/kubepods/burstable/cpu.shares"));
    assertEquals("100000", read("cpu/kubepods/podg/cpu.cfs_quota_us"));
    assertEquals("67108864", read("memory/kubepods/podg/memory.limit_in_bytes"));
    assertEquals("0-1", read("cpuset/kubepods/podg/cpuset.cpus"));
    assertEquals(Set.of("b", "e", "g"), groups.podUids());
  }

  @Test
  void a_pod_with_one_unlimited_container_has_no_limit() throws IOException {
    split().prepare(Pods.defaulted("p", "{'limits': {'cpu': '1', 'memory': '64Mi'}}", "{'requests': {'cpu': '1'}}"));
    assertFalse(Files.exists(directory.resolve("cpu/kubepods/burstable/podp/cpu.cfs_quota_us")));
    assertFalse(Files.exists(directory.resolve("memory/kubepods/burstable/podp/memory.limit_in_bytes")));
  }

  @Test
  void burstable_pods_share_what_they_have_asked_for() throws IOException {
    var groups = split();
    groups.prepare(Pods.of("a", "{'requests': {'cpu': '1'}}"));
    groups.prepare(Pods.of("b", "{'requests': {'cpu': '500m'}}"));
    groups.prepare(Pods.of("b", "{'requests': {'cpu': '500m'}}"));
    assertEquals("1536", read("cpu/kubepods/burstable/cpu.shares"));
  }

  @Test
  void removing_takes_what_is_beneath_and_knows_no_missing_pod() throws IOException {
    var groups = split();
    // Without files: the kernel's go with their directory, those of a disk do not.
    Files.createDirectories(directory.resolve("cpu/kubepods/besteffort/podx/container"));
    Files.createDirectories(directory.resolve("memory/kubepods/besteffort/podx/container"));
    assertEquals(Set.of("x"), groups.podUids());
    groups.remove("x");
    groups.remove("x");
    assertEquals(Set.of(), groups.podUids());
    assertFalse(Files.exists(directory.resolve("cpu/kubepods/besteffort/podx")));
  }

  @Test
  void the_second_version_has_one_tree_and_hands_its_controllers_on() throws IOException {
    var root = Files.createDirectory(directory.resolve("unified"));
    Files.writeString(root.resolve("cgroup.controllers"), "cpu memory pids\n");
    Files.writeString(root.resolve("cgroup.type"), "domain\n");
    Files.writeString(root.resolve("cgroup.procs"), "17\n");
    var groups = PodCgroups.open(new CgroupV2Tree(root), ALLOCATABLE, FREE, 50);

    assertEquals("/kubepods/podg",
        groups.prepare(Pods.defaulted("g", "{'limits': {'cpu': '500m', 'memory': '64Mi'}}")));
    assertEquals("+cpu +memory +pids", read("unified/cgroup.subtree_control"));
    assertEquals("17", read("unified/system/cgroup.procs"));
    assertEquals("79", read("unified/kubepods/cpu.weight"));
    assertEquals("20", read("unified/kubepods/podg/cpu.weight"));
    assertEquals("50000 100000", read("unified/kubepods/podg/cpu.max"));
    assertEquals("67108864", read("unified/kubepods/podg/memory.max"));
    assertEquals("50", read("unified/kubepods/podg/pids.max"));
  }

  @Test
  void pods_of_every_class_have_the_same_limit_of_processes() throws IOException {
    for (var resources : List.of("{}", "{'requests': {'cpu': '1'}}", "{'limits': {'cpu': '1', 'memory': '64Mi'}}")) {
      assertEquals("50", read("pids" + split(50).prepare(Pods.of("p", resources)) + "/pids.max"));
      assertFalse(Files.exists(directory.resolve("pids" + split(0).prepare(Pods.of("q", resources)) + "/pids.max")));
    }
  }
}
