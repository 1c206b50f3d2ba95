package dev.keelson.agent.cgroup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.runtime.config.ContainerRequest;
import dev.keelson.agent.runtime.cri.proto.LinuxContainerResources;
import dev.keelson.agent.runtime.cri.proto.LinuxContainerSecurityContext;
import dev.keelson.orchestrator.value.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cgroup v2, on directories with the files of Linux 6.12. */
final class CgroupV2TreeTest {
  private static final Map<String, String> ALLOCATABLE =
      Map.of("cpu", "2", "memory", "1Gi", "hugepages-2Mi", "8388608", "hugepages-1Gi", "0");
  private static final String LIMITS = "{'limits': {'cpu': '1', 'memory': '64Mi', 'hugepages-2Mi': '4Mi'}}";

  @TempDir
  private Path root;

  private void group(String path, String... files) throws IOException {
    var group = Files.createDirectories(root.resolve(path));
    for (var file : files) {
      Files.writeString(group.resolve(file), "max\n");
    }
  }

  private String read(String file) throws IOException {
    return Files.readString(root.resolve(file)).strip();
  }

  private PodCgroups open(String controllers) throws IOException {
    Files.writeString(root.resolve("cgroup.controllers"), controllers + "\n");
    return PodCgroups.open(new CgroupV2Tree(root), ALLOCATABLE, Quantity.ZERO, -1);
  }

  private static LinuxContainerResources sentToRuntime(PodCgroups groups) throws ConfigFailure {
    var pod = Pods.defaulted("g", LIMITS);
    var container = pod.spec().containers().get(0);
    return new ContainerRequest(pod, container, 0, "sha256:1", Map.of(), List.of())
        .config(LinuxContainerSecurityContext.getDefaultInstance(), groups.resources(pod, container, 1 << 30))
        .getLinux().getResources();
  }

  @Test
  void a_container_is_killed_as_a_whole_and_gets_no_swap() throws Exception {
    group("kubepods", "memory.swap.max");
    assertEquals(Map.of("memory.oom.group", "1", "memory.swap.max", "0"),
        sentToRuntime(open("cpu memory pids")).getUnifiedMap());
    assertEquals("0", read("kubepods/memory.swap.max"));
  }

  @Test
  void only_a_resize_lowers_the_limits_of_a_pod_with_containers() throws Exception {
    var groups = open("cpu memory pids");
    groups.prepare(Pods.defaulted("g", LIMITS));
    group("kubepods/podg/c1");
    var resized = Pods.defaulted("g", "{'limits': {'cpu': '2', 'memory': '32Mi'}}");

    groups.prepare(resized);
    assertEquals("200000 100000, 67108864", read("kubepods/podg/cpu.max") + ", " + read("kubepods/podg/memory.max"));
    groups.resize(resized);
    assertEquals("200000 100000, 33554432", read("kubepods/podg/cpu.max") + ", " + read("kubepods/podg/memory.max"));
  }

  @ParameterizedTest
  @CsvSource({"96000 100000, 67108864, false, 95500 67108864", "95500 100000, 67108864, false, none",
      "50000 100000, max, true, 50000 67108864", "max 100000, 1048576, true, 95500 1048576",
      "50000 100000, 1048576, true, none"})
  void the_limits_of_a_container_are_compared_with_its_cgroup(
      String cpu, String memory, boolean differs, String decreases) throws Exception {
    var groups = open("cpu memory pids");
    var pod = Pods.defaulted("g", "{'limits': {'cpu': '955m', 'memory': '64Mi'}}");
    var asked = groups.resources(pod, pod.spec().containers().get(0), 1 << 30);
    group("kubepods/podg/c1");
    Files.writeString(root.resolve("kubepods/podg/c1/cpu.max"), cpu);
    Files.writeString(root.resolve("kubepods/podg/c1/memory.max"), memory);

    assertEquals(differs, groups.differs(pod, "c1", asked));
    assertEquals(decreases, groups.decreases(pod, "c1", asked)
        .map(lowered -> lowered.cpuQuota() + " " + lowered.memoryLimitBytes()).orElse("none"));
  }

  @Test
  void the_runtime_gets_no_setting_that_the_kernel_lacks() throws Exception {
    var sent = sentToRuntime(open("cpu memory pids"));
    assertEquals(Map.of("memory.oom.group", "1"), sent.getUnifiedMap());
    assertEquals(List.of(), sent.getHugepageLimitsList());
  }

  @Test
  void a_pod_gets_the_huge_pages_that_it_requests_and_no_others() throws Exception {
    group("kubepods/podg", "hugetlb.2MB.max", "hugetlb.2MB.rsvd.max", "hugetlb.1GB.max");
    var groups = open("cpuset cpu io memory hugetlb pids rdma misc");
    groups.prepare(Pods.defaulted("g", LIMITS));
    assertEquals("4194304", read("kubepods/podg/hugetlb.2MB.max"));
    assertEquals("4194304", read("kubepods/podg/hugetlb.2MB.rsvd.max"));
    assertEquals("0", read("kubepods/podg/hugetlb.1GB.max"));
    assertEquals(List.of("1GB=0", "2MB=4194304"), sentToRuntime(groups).getHugepageLimitsList().stream()
        .map(limit -> limit.getPageSize() + "=" + limit.getLimit()).toList());
  }

  private List<String> enableAllBut(String refused) throws IOException {
    var accepted = new ArrayList<String>();
    CgroupV2Tree.enable(root, new TreeSet<>(List.of("cpu", "io", "memory", "pids")), change -> {
      if (change.contains(refused)) {
        throw new IOException("Invalid argument");
      }
      accepted.add(change);
    });
    return accepted;
  }

  @Test
  void only_required_controllers_must_be_enabled() throws IOException {
    assertEquals(List.of("+cpu", "+memory", "+pids"), enableAllBut("+io"));
    var failure = assertThrows(IOException.class, () -> enableAllBut("+memory")).toString();
    assertTrue(failure.contains("cannot enable the memory cgroup controller in " + root), failure);
  }
}
