package dev.keelson.agent.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.cgroup.IoStats;
import dev.keelson.agent.cgroup.Pods;
import dev.keelson.agent.cgroup.PressureStalls;
import dev.keelson.agent.cgroup.Usage;
import dev.keelson.agent.csi.mount.VolumeStats;
import dev.keelson.agent.linux.Footprint;
import dev.keelson.agent.node.machine.Capacity;
import dev.keelson.agent.node.machine.Resource;
import dev.keelson.agent.stats.InterfaceSample.Traffic;
import dev.keelson.agent.volume.MeasuredVolume;
import dev.keelson.orchestrator.types.core.v1.Container;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PagesTest {
  private static final Instant NOW = Instant.parse("2026-11-21T22:00:00Z");
  private static final IoStats TRANSFERS = new IoStats(1, 2, 3, 4);
  private static final String GROUP = "/kubepods/burstable/podweb";

  private static Usage usage(long cpuNanos, long memory) {
    return new Usage(cpuNanos, new Usage.Memory(memory, 24, 1, 2, 3, 4, 0, 11), new Usage.Throttling(5, 6, 7), 8, 9,
        Map.of("io", new PressureStalls(new PressureStalls.Share(1.5, 2, 3, 2_500_000),
            new PressureStalls.Share(0, 0, 0, 500_000))));
  }

  private static PodSample pod() {
    var pod = Pods.of("web", "{'requests': {'cpu': '250m'}}");
    var containers = List.of(
        new ContainerSample("c0", "a1", GROUP + "/a1", "nginx:1.27", NOW.minusSeconds(10),
            pod.spec().containers().getFirst(), usage(1_500_000_000, 1_048), TRANSFERS),
        new ContainerSample(ContainerSample.SANDBOX, "b2", GROUP + "/b2", "", NOW, Container.ABSENT,
            usage(0, 24), TRANSFERS));
    var eth0 = new InterfaceSample("eth0", new Traffic(100, 10, 1, 2), new Traffic(200, 20, 3, 4));
    return new PodSample(pod, GROUP, usage(2_000_000_000, 2_072), containers, List.of(eth0));
  }

  @Test
  void autoscalers_find_containers_pods_and_the_node() {
    var page = ResourceMetricsText.write(NOW, usage(9_000_000_000L, 4_120), 12, List.of(pod()));
    var samples = page.lines().filter(line -> !line.startsWith("#")).toList();
    assertEquals(List.of(
        "container_cpu_usage_seconds_total{container=\"c0\",namespace=\"ns\",pod=\"web\"} 1.5 1795298400000",
        "container_memory_working_set_bytes{container=\"c0\",namespace=\"ns\",pod=\"web\"} 1024 1795298400000",
        "container_start_time_seconds{container=\"c0\",namespace=\"ns\",pod=\"web\"} 1795298390 1795298400000",
        "container_swap_usage_bytes{container=\"c0\",namespace=\"ns\",pod=\"web\"} 11 1795298400000",
        "node_cpu_usage_seconds_total 9 1795298400000",
        "node_memory_working_set_bytes 4096 1795298400000",
        "node_swap_usage_bytes 12 1795298400000",
        "pod_cpu_usage_seconds_total{namespace=\"ns\",pod=\"web\"} 2 1795298400000",
        "pod_memory_working_set_bytes{namespace=\"ns\",pod=\"web\"} 2048 1795298400000",
        "pod_swap_usage_bytes{namespace=\"ns\",pod=\"web\"} 11 1795298400000",
        "resource_scrape_error 0 1795298400000"), samples);
  }

  @Test
  void dashboards_find_the_names_and_labels_they_ask_for() {
    var page = CadvisorMetricsText.write(NOW, 2, 1_000, Map.of("/", usage(1, 1)), List.of(pod()));
    var container = "{container=\"c0\",id=\"" + GROUP + "/a1\",image=\"nginx:1.27\",name=\"a1\",namespace=\"ns\","
        + "pod=\"web\"";
    var sandbox = "{container=\"POD\",id=\"" + GROUP + "/b2\",image=\"\",name=\"b2\",namespace=\"ns\",pod=\"web\"";
    for (var sample : List.of(
        "container_cpu_usage_seconds_total" + container + ",cpu=\"total\"} 1.5",
        "container_memory_working_set_bytes" + container + "} 1024",
        "container_cpu_cfs_throttled_periods_total" + container + "} 6",
        "container_memory_swap" + container + "} 11",
        "container_pressure_io_waiting_seconds_total" + container + "} 2.5",
        "container_pressure_io_stalled_seconds_total" + container + "} 0.5",
        "container_spec_cpu_shares" + container + "} 256",
        "container_fs_writes_bytes_total" + container + "} 2",
        "container_memory_failures_total" + container + ",failure_type=\"pgmajfault\",scope=\"hierarchy\"} 4",
        "container_network_receive_bytes_total" + sandbox + ",interface=\"eth0\"} 100",
        "container_network_transmit_packets_dropped_total" + sandbox + ",interface=\"eth0\"} 4",
        "container_threads{container=\"\",id=\"/\",image=\"\",name=\"\",namespace=\"\",pod=\"\"} 8",
        "machine_cpu_cores 2")) {
      assertTrue(page.contains("\n" + sample + " 1795298400000\n"), sample + " is not in\n" + page);
    }
  }

  @Test
  void each_family_stands_once_with_all_of_its_samples() {
    var page = CadvisorMetricsText.write(NOW, 2, 1_000, Map.of("/", usage(1, 1)), List.of(pod(), pod()));
    var types = page.lines().filter(line -> line.startsWith("# TYPE")).toList();
    assertEquals(types.size(), new TreeSet<>(types).size());
  }

  @Test
  void a_summary_has_the_node_and_its_pods() throws JsonProcessingException {
    var capacities = Map.of(Resource.DISK, new Capacity(60, 100), Resource.MEMORY, new Capacity(5, 10));
    var node = new NodeSample("n1", NOW.minusSeconds(100), usage(1_000, 24), List.of(), new Capacity(70, 100));
    var written = new PodDiskUsage(Map.of("c0", new Footprint(7, 1)), new Footprint(3, 1));
    var volume = new MeasuredVolume("data", Optional.of("claim"),
        new VolumeStats(NOW, Optional.of(new VolumeStats.Amounts(9, 5, 4)), Optional.empty()));
    var page = new ObjectMapper().readTree(new SummaryWriter(new CpuRates(0), NOW, capacities)
        .write(node, List.of(pod()), Map.of("web", written), Map.of("web", List.of(volume))));
    assertEquals(4, page.at("/pods/0/volume/0/usedBytes").asLong());
    assertEquals("claim", page.at("/pods/0/volume/0/pvcRef/name").asText());
    assertTrue(page.at("/pods/0/volume/0/inodes").isMissingNode());
    assertEquals("n1", page.at("/node/nodeName").asText());
    assertEquals(30, page.at("/node/swap/swapUsageBytes").asLong());
    assertEquals(11, page.at("/pods/0/containers/0/swap/swapUsageBytes").asLong());
    assertEquals(1.5, page.at("/pods/0/io/psi/some/avg10").asDouble());
    assertTrue(page.at("/pods/0/cpu/psi").isMissingNode());
    assertEquals(40, page.at("/node/fs/usedBytes").asLong());
    assertEquals("c0", page.at("/pods/0/containers/0/name").asText());
    assertEquals(1, page.at("/pods/0/containers").size());
    assertEquals(150_000_000, page.at("/pods/0/containers/0/cpu/usageNanoCores").asLong());
    assertEquals(200, page.at("/pods/0/network/txBytes").asLong());
    assertEquals(10, page.at("/pods/0/ephemeral-storage/usedBytes").asLong());
  }

  @Test
  void the_rate_is_that_since_the_last_look() {
    var rates = new CpuRates(0);
    assertEquals(100, rates.rate("a", 1_000, NOW.minusSeconds(10), NOW));
    assertEquals(100, rates.rate("a", 9_000, NOW, NOW.plusSeconds(1)));
    assertEquals(300, rates.rate("a", 4_000, NOW, NOW.plusSeconds(10)));
  }

  @Test
  void interfaces_are_read_from_the_kernels_table() {
    assertEquals(List.of(new InterfaceSample("eth0", new Traffic(100, 10, 1, 2), new Traffic(200, 20, 3, 4))),
        InterfaceSample.parse(List.of("Inter-|   Receive                |  Transmit",
            " face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo",
            "    lo:    5 1 0 0 0 0 0 0 5 1 0 0 0 0 0 0", "  eth0: 100 10 1 2 0 0 0 0 200 20 3 4 0 0 0 0")));
  }

  @Test
  void the_name_of_an_interface_need_not_be_text(@TempDir Path proc) throws IOException {
    var numbers = ": " + "1 ".repeat(16) + "\n";
    Files.writeString(Files.createDirectories(proc.resolve("7/net")).resolve("dev"),
        "eth0" + numbers + "caf\u00e9" + numbers, StandardCharsets.ISO_8859_1);
    assertEquals(List.of("eth0", "caf\ufffd"), InterfaceSample.of(proc, 7).stream().map(InterfaceSample::name)
        .toList());
  }
}
