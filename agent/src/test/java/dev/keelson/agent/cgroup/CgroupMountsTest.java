package dev.keelson.agent.cgroup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.file.Mount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CgroupMountsTest {
  private static final String FOREIGN = "30 20 0:30 /.. /sys/fs/cgroup/%1$s rw - cgroup cgroup rw,%1$s";
  private static final String OWN = "50 40 0:30 / /sys/fs/cgroup/%1$s rw,relatime - cgroup cgroup rw,%1$s";

  private static GroupTree tree(List<String> lines) throws IOException {
    return CgroupMounts.tree(lines.stream().map(line -> Mount.parse(line).orElseThrow()).toList());
  }

  @Test
  void what_a_pod_has_mounted_of_them_is_not_used() throws IOException {
    var own = List.of(OWN.formatted("cpu"), OWN.formatted("memory"), OWN.formatted("pids"));
    var all = new ArrayList<>(own);
    all.add("60 40 0:30 / /data/pods/u1/volume-subpaths/v/c/0 rw - cgroup cgroup rw,memory");
    assertEquals(tree(own), tree(all));
  }

  @Test
  void controllers_may_share_a_tree() throws IOException {
    var tree = tree(List.of(
        "31 22 0:28 / /sys/fs/cgroup rw - tmpfs tmpfs rw,mode=755",
        "32 31 0:29 / /sys/fs/cgroup/cpu,cpuacct rw,relatime shared:9 - cgroup cgroup rw,cpu,cpuacct",
        OWN.formatted("memory"), OWN.formatted("pids"),
        "41 31 0:38 / /sys/fs/cgroup/unified rw,relatime - cgroup2 cgroup2 rw"));
    var both = Path.of("/sys/fs/cgroup/cpu,cpuacct");
    assertEquals(new CgroupV1Tree(Map.of("cpu", both, "cpuacct", both, "memory", Path.of("/sys/fs/cgroup/memory"),
        "pids",
        Path.of("/sys/fs/cgroup/pids"))), tree);
  }

  @Test
  void the_second_version_is_one_tree() throws IOException {
    assertEquals(new CgroupV2Tree(Path.of("/sys/fs/cgroup")),
        tree(List.of("31 22 0:28 / /sys/fs/cgroup rw,nosuid shared:4 - cgroup2 cgroup2 rw,nsdelegate")));
  }

  @Test
  void what_belongs_to_another_namespace_is_not_ours() {
    var failure = assertThrows(IOException.class, () -> tree(
        List.of(FOREIGN.formatted("cpu"), FOREIGN.formatted("memory"), FOREIGN.formatted("pids"))));
    assertTrue(failure.toString().contains("the cpu cgroup controller is not mounted"), failure.toString());
  }
}
