package dev.keelson.agent.cgroup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.linux.Removal;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.value.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The systemd driver, with a systemctl that creates and deletes the directories that the real one does. */
final class SlicesTest {
  private static final String UNIT = "kubepods-burstable-pod0a_1b.slice";
  private static final String PATH = "kubepods.slice/kubepods-burstable.slice/" + UNIT;
  private static final Pod POD =
      Pods.defaulted("0a-1b", "{'requests': {'cpu': '100m'}, 'limits': {'cpu': '125m', 'memory': '64Mi'}}");

  private final List<String> calls = new ArrayList<>();
  private String version = "systemd 257 (257.8-1~deb13u2)";

  @TempDir
  private Path root;
  @TempDir
  private Path run;
  private SliceUnits units;

  @BeforeEach
  void boot() {
    units = new SliceUnits(run, this::systemctl);
  }

  private String systemctl(List<String> arguments) throws IOException {
    calls.add(String.join(" ", arguments));
    switch (arguments.getFirst()) {
      case "start" -> Files.createDirectories(group(arguments.get(1)));
      case "stop" -> Removal.deleteTree(group(arguments.get(1)));
      case "set-property" -> Files.createDirectories(run.resolve("system.control/" + arguments.get(2) + ".d"));
      default -> assertEquals(List.of("--version"), arguments);
    }
    return version;
  }

  private Path group(String slice) {
    var group = root;
    for (int dash = slice.indexOf('-'); dash >= 0; dash = slice.indexOf('-', dash + 1)) {
      group = group.resolve(slice.substring(0, dash) + ".slice");
    }
    return group.resolve(slice);
  }

  private PodCgroups open(GroupTree tree) throws IOException {
    return PodCgroups.open(tree, Slices.open(tree, units), CgroupDriver.SYSTEMD,
        Map.of("cpu", "2", "memory", "1Gi", "pid", "4000"), Quantity.ZERO, 50);
  }

  private PodCgroups open() throws IOException {
    return open(new CgroupV2Tree(root));
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).resolveSibling("."));
    Files.writeString(root.resolve(file), text + "\n");
  }

  @Test
  void slices_have_the_names_that_kubelet_gives_them() throws IOException {
    var groups = open();
    assertEquals("/" + PATH, groups.prepare(POD));
    assertEquals("/kubepods.slice/kubepods-besteffort.slice/kubepods-besteffort-pode.slice",
        groups.prepare(Pods.of("e", "{}")));
    assertEquals("/kubepods.slice/kubepods-podg.slice",
        groups.prepare(Pods.defaulted("g", "{'limits': {'cpu': '1', 'memory': '64Mi'}}")));
    assertEquals(Set.of("0a-1b", "e", "g"), groups.podUids());
  }

  @Test
  void limits_are_properties_of_units_so_that_a_reload_keeps_them() throws IOException {
    var groups = open();
    var set = "set-property --runtime %s MemoryAccounting=yes TasksAccounting=yes %s";
    assertTrue(calls.contains(set.formatted("kubepods.slice",
        "MemoryMax=1073741824 TasksMax=4000 CPUWeight=79 MemorySwapMax=0")), calls.toString());
    calls.clear();
    groups.prepare(POD);
    assertEquals(List.of("start " + UNIT,
        set.formatted(UNIT, "MemoryMax=67108864 TasksMax=50 CPUWeight=4 MemorySwapMax=0 CPUQuota=13%"),
        set.formatted("kubepods-burstable.slice", "MemoryMax=infinity TasksMax=infinity CPUWeight=4 MemorySwapMax=0")),
        calls);
  }

  @Test
  void version_1_gets_shares_and_no_oom_policy() throws IOException {
    open(new CgroupV1Tree(Map.of("cpu", root, "memory", root, "pids", root))).prepare(POD);
    assertTrue(calls.stream().anyMatch(call -> call.endsWith("CPUShares=102 CPUAccounting=yes CPUQuota=13%")),
        calls.toString());
    assertFalse(scopeSettings().contains("OOMPolicy"));
  }

  private String scopeSettings() throws IOException {
    return Files.readString(run.resolve("system/cri-containerd-.scope.d/50-keelson.conf"));
  }

  @Test
  void a_reload_keeps_the_oom_group_where_systemd_has_the_setting() throws IOException {
    open();
    assertTrue(scopeSettings().contains("\nOOMPolicy=kill\n"));
    version = "systemd 249 (249.11-0ubuntu3.12)";
    open();
    assertFalse(scopeSettings().contains("OOMPolicy"));
  }

  @Test
  void containers_are_found_by_their_scopes() throws IOException {
    var groups = open();
    groups.prepare(POD);
    write(PATH + "/cri-containerd-aa.scope/memory.current", "4096");
    write(PATH + "/crio-bb.scope/container/cgroup.procs", "17"); // crun adds a level
    write(PATH + "/crio-conmon-bb.scope/cgroup.procs", "16");
    assertEquals(Map.of("aa", "/" + PATH + "/cri-containerd-aa.scope", "bb", "/" + PATH + "/crio-bb.scope"),
        groups.containerGroups(POD));
    assertEquals(List.of(4_096L, 0L),
        groups.containerUsages(POD).values().stream().map(usage -> usage.memory().usageBytes()).toList());
    assertEquals(Optional.of(17L), groups.anyPid(POD));
  }

  @Test
  void an_oom_kill_is_found_after_systemd_has_removed_the_scope() throws IOException {
    write(PATH + "/memory.events", "oom_kill 2"); // before the agent started
    var groups = open();
    groups.prepare(POD);
    assertFalse(groups.wasOomKilled(POD, "c0", "aa"));

    write(PATH + "/memory.events", "oom_kill 5");
    write(PATH + "/cri-containerd-cc.scope/memory.events", "oom_kill 3");
    assertFalse(groups.wasOomKilled(POD, "c0", "bb"), "the kills were in another container");
    Removal.deleteTree(root.resolve(PATH + "/cri-containerd-cc.scope"));
    assertTrue(groups.wasOomKilled(POD, "c1", "cc"));
    assertTrue(groups.wasOomKilled(POD, "c1", "cc"), "a second look gives the same result");
    assertFalse(groups.wasOomKilled(POD, "c1", "dd"));
  }

  @Test
  void a_slice_is_stopped_only_when_nothing_runs_in_it() throws IOException {
    var groups = open();
    groups.prepare(POD);
    write(PATH + "/cri-containerd-aa.scope/cgroup.procs", "17");
    calls.clear();
    assertThrows(IOException.class, () -> groups.remove("0a-1b"));
    assertEquals(List.of(), calls);

    write(PATH + "/cri-containerd-aa.scope/cgroup.procs", "");
    groups.remove("0a-1b");
    assertEquals("stop " + UNIT, calls.getFirst());
    assertEquals(Set.of(), groups.podUids());
    assertFalse(units.hasProperties(UNIT));
  }

  @Test
  void a_reset_leaves_no_slice_and_no_file_of_its_own() throws Exception {
    open().prepare(POD);
    var operators = Files.createFile(run.resolve("system/kubepods.slice.d/own.conf"));
    assertTrue(new CgroupRemoval(List.of(root), units).remove(Set.of("0a-1b")));
    assertEquals(Set.of(), ControlFiles.children(root));
    assertEquals(Set.of(), ControlFiles.children(run.resolve("system.control")));
    assertEquals(Set.of("kubepods.slice.d"), ControlFiles.children(run.resolve("system")));
    assertTrue(Files.exists(operators) && !units.isInstalled());
  }

  @Test
  void a_reset_keeps_the_pods_of_a_kubelet() throws Exception {
    write("kubepods.slice/kubepods-podother.slice/crio-cc.scope/cgroup.procs", "17");
    var removal = new CgroupRemoval(List.of(root), units);
    assertTrue(removal.remove(Set.of("0a-1b")));
    assertEquals(List.of(), calls);

    open().prepare(POD);
    assertFalse(removal.remove(Set.of("0a-1b")));
    assertFalse(Files.exists(root.resolve(PATH)));
    assertTrue(Files.exists(root.resolve("kubepods.slice/kubepods-podother.slice")));
  }

  @Test
  void the_empty_tree_of_the_former_driver_is_removed() throws Exception {
    Files.createDirectories(root.resolve("kubepods/burstable/podold"));
    open();
    new CgroupRemoval(List.of(root), units).removeAllBut(CgroupDriver.SYSTEMD);
    assertEquals(Set.of("kubepods.slice"), ControlFiles.children(root));
  }
}
