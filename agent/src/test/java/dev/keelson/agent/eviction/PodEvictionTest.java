package dev.keelson.agent.eviction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.cgroup.Pods;
import dev.keelson.agent.eviction.EvictionDecider.Eviction;
import dev.keelson.agent.linux.Footprint;
import dev.keelson.agent.metrics.Page;
import dev.keelson.agent.node.Pressure;
import dev.keelson.agent.node.machine.Capacity;
import dev.keelson.agent.node.machine.Resource;
import dev.keelson.agent.stats.PodDiskUsage;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class PodEvictionTest {
  private static final long MEBI = 1 << 20;
  private static final Instant START = Instant.parse("2026-11-21T22:00:00Z");

  private final Node node = new Node();
  private final List<String> reclaimed = new ArrayList<>();
  private EvictionDecider podEviction = with();
  private Instant now = START;

  /** A node whose figures are fields. */
  private static final class Node implements NodeView {
    final Map<Resource, Capacity> capacities = new EnumMap<>(Resource.class);
    final List<Pod> pods = new ArrayList<>();
    final Map<String, Long> used = new HashMap<>();
    long reclaimable;

    @Override
    public Map<Resource, Capacity> capacities() {
      return capacities;
    }

    @Override
    public Collection<Pod> pods() {
      return pods;
    }

    @Override
    public List<Victim> candidates(Resource resource) {
      return pods.stream().map(pod -> {
        long amount = used.getOrDefault(pod.json().at("/metadata/uid").asText(), 0L);
        return new Victim(pod, new Consumption(amount, Map.of("c0", amount)));
      }).toList();
    }

    @Override
    public void reclaimDisk() {
      capacities.computeIfPresent(Resource.DISK, (_, resourceCapacity) ->
          new Capacity(resourceCapacity.available() + reclaimable, resourceCapacity.capacity()));
    }

    @Override
    public List<PodDiskUsage> diskUsage(List<Pod> asked) {
      return asked.stream().map(pod -> new PodDiskUsage(Map.of(),
          new Footprint(used.getOrDefault(pod.json().at("/metadata/uid").asText(), 0L), 1))).toList();
    }

    @Override
    public Optional<String> volumeExcess(Pod pod) throws IOException {
      if (pod.json().at("/metadata/uid").asText().equals("unreadable")) {
        throw new IOException("Input/output error");
      }
      return pod.json().at("/spec/volumes").isMissingNode() ? Optional.empty() : Optional.of("a volume is full");
    }
  }

  private EvictionDecider with(String... flags) {
    return new EvictionDecider(node, CommandLine.populateCommand(new EvictionFlags(), flags).policy(), reclaimed::add);
  }

  private EvictionDecider soft(int podGraceMax) {
    return with("--eviction-soft=memory.available<1Gi", "--eviction-soft-grace-period=memory.available=10s",
        "--eviction-max-pod-grace-period=" + podGraceMax);
  }

  private Pod pod(String uid, long usedMebi, String memoryRequest) {
    var pod = Pods.of(uid, "{'requests': {'memory': '" + memoryRequest + "'}}");
    node.pods.add(pod);
    node.used.put(uid, usedMebi * MEBI);
    return pod;
  }

  private Optional<String> victimAfter(Duration time) throws IOException {
    now = now.plus(time);
    return podEviction.check(now).stream().map(Eviction::podUid).reduce((first, second) -> first + "," + second);
  }

  @Test
  void while_there_is_room_nobody_goes() throws IOException {
    pod("p", 4_000, "0");
    node.capacities.put(Resource.MEMORY, new Capacity(100 * MEBI, 4_000 * MEBI));
    assertEquals(List.of(), podEviction.check(now));
    assertEquals(Set.of(), podEviction.pressures(now));
  }

  @Test
  void who_has_more_than_he_asked_for_goes_first() throws IOException {
    node.capacities.put(Resource.MEMORY, new Capacity(99 * MEBI, 4_000 * MEBI));
    pod("modest", 900, "1000Mi");
    pod("greedy", 600, "500Mi");
    pod("greedier", 300, "100Mi");
    pod("important", 2_000, "100Mi").tree().withObject("/spec").put("priority", 5);
    pod("critical", 2_000, "0").tree().withObject("/spec").put("priority", 2_000_000_000);
    assertEquals(List.of(new Eviction("greedier", "The node was low on resource: memory. Threshold quantity: 100Mi,"
        + " available: 99Mi. Container c0 was using 300Mi, request is 100Mi, has larger consumption of memory. ")),
        podEviction.check(now));
    assertEquals(1, Page.of(podEviction.metrics()).value("kubelet_evictions{eviction_signal='memory.available'}"));
    node.pods.removeIf(pod -> pod.json().at("/metadata/uid").asText().startsWith("greed"));
    assertEquals(Optional.of("important"), victimAfter(Duration.ofSeconds(10)));
  }

  @Test
  void the_next_waits_until_the_last_has_gone() throws IOException {
    node.capacities.put(Resource.MEMORY, new Capacity(0, 4_000 * MEBI));
    pod("a", 2, "1");
    pod("b", 1, "1");
    assertEquals(Optional.of("a"), victimAfter(Duration.ZERO));
    assertEquals(Optional.empty(), victimAfter(Duration.ofSeconds(10)));
    node.pods.removeFirst();
    assertEquals(Optional.of("b"), victimAfter(Duration.ofSeconds(10)));
    assertEquals(Optional.of("b"), victimAfter(Duration.ofSeconds(30)), "he does not go by himself");
  }

  @Test
  void pressure_stays_for_five_minutes() throws IOException {
    node.capacities.put(Resource.MEMORY, new Capacity(0, 4_000 * MEBI));
    victimAfter(Duration.ZERO);
    node.capacities.put(Resource.MEMORY, new Capacity(1_000 * MEBI, 4_000 * MEBI));
    victimAfter(Duration.ofSeconds(299));
    assertEquals(Set.of(Pressure.MEMORY), podEviction.pressures(now));
    victimAfter(Duration.ofSeconds(1));
    assertEquals(Set.of(), podEviction.pressures(now));
  }

  @Test
  void a_full_disk_is_cleared_before_anybody_goes() throws IOException {
    pod("p", 10, "0");
    node.capacities.put(Resource.DISK, new Capacity(99, 1_000));
    node.reclaimable = 1;
    assertEquals(Optional.empty(), victimAfter(Duration.ZERO));
    assertEquals(Set.of(Pressure.DISK), podEviction.pressures(now));

    node.capacities.put(Resource.DISK, new Capacity(98, 1_000));
    assertEquals(Optional.of("p"), victimAfter(Duration.ofSeconds(10)));
  }

  @Test
  void a_soft_threshold_has_patience() throws IOException {
    var patient = with("--eviction-hard=", "--eviction-soft=memory.available<50%",
        "--eviction-soft-grace-period=memory.available=1m30s");
    pod("p", 10, "0");
    node.capacities.put(Resource.MEMORY, new Capacity(1, 100));
    assertEquals(List.of(), patient.check(now));
    assertEquals(List.of(), patient.check(now.plusSeconds(89)));
    assertEquals(Set.of(Pressure.MEMORY), patient.pressures(now.plusSeconds(89)));
    assertEquals(List.of(), reclaimed);
    assertEquals(1, patient.check(now.plusSeconds(90)).size());
    assertEquals(List.of("memory"), reclaimed);
  }

  @ParameterizedTest(name = "limit {0}, pod {1}")
  @CsvSource({"0, 60, 0", "20, 60, 20", "90, 60, 60", "-1, 60, 60"})
  void a_soft_eviction_limits_the_grace_period_of_the_pod(int limit, int own, int expected) throws IOException {
    podEviction = soft(limit);
    pod("p", 10, "0").tree().withObject("/spec").put("terminationGracePeriodSeconds", own);
    node.capacities.put(Resource.MEMORY, new Capacity(500 * MEBI, 4_000 * MEBI));
    victimAfter(Duration.ZERO);
    assertEquals(Duration.ofSeconds(expected), podEviction.check(now.plusSeconds(10)).getFirst().graceMax());
  }

  @Test
  void only_a_hard_threshold_interrupts_the_grace_period_of_a_pod() throws IOException {
    podEviction = soft(600);
    pod("p", 10, "0").tree().withObject("/spec").put("terminationGracePeriodSeconds", 600);
    node.capacities.put(Resource.MEMORY, new Capacity(500 * MEBI, 4_000 * MEBI));
    victimAfter(Duration.ZERO);
    assertEquals(Optional.of("p"), victimAfter(Duration.ofSeconds(10)));
    assertEquals(Optional.empty(), victimAfter(Duration.ofSeconds(100)));
    node.capacities.put(Resource.MEMORY, new Capacity(50 * MEBI, 4_000 * MEBI));
    assertEquals(Duration.ZERO, podEviction.check(now.plusSeconds(10)).getFirst().graceMax());
  }

  @Test
  void eviction_goes_on_until_the_minimum_is_reclaimed() throws IOException {
    podEviction = with("--eviction-minimum-reclaim=memory.available=400Mi", "--eviction-pressure-transition-period=0s");
    pod("p", 10, "0");
    node.capacities.put(Resource.MEMORY, new Capacity(499 * MEBI, 4_000 * MEBI));
    assertEquals(Optional.empty(), victimAfter(Duration.ZERO));
    for (long available : List.of(99L, 499L)) {
      node.capacities.put(Resource.MEMORY, new Capacity(available * MEBI, 4_000 * MEBI));
      assertEquals(Optional.of("p"), victimAfter(EvictionDecider.CLEANUP_TIMEOUT));
      assertEquals(Set.of(Pressure.MEMORY), podEviction.pressures(now));
    }
    node.capacities.put(Resource.MEMORY, new Capacity(500 * MEBI, 4_000 * MEBI));
    assertEquals(Optional.empty(), victimAfter(EvictionDecider.CLEANUP_TIMEOUT));
    assertEquals(Set.of(), podEviction.pressures(now));
  }

  @Test
  void who_writes_more_than_he_may_goes_even_when_there_is_room() throws IOException {
    var pod = pod("p", 3, "0");
    assertEquals(List.of(), podEviction.check(now));
    pod.tree().withObject("/spec").putArray("volumes")
        .add(Pods.json("{'name': 'cache', 'emptyDir': {'sizeLimit': '2Mi'}}"));
    assertEquals(List.of(new Eviction("p", "a volume is full")), podEviction.check(now));
    var page = Page.of(podEviction.metrics());
    assertEquals(1, page.value("kubelet_evictions{eviction_signal='emptydirfs.limit'}"));
    assertEquals(0, page.value("kubelet_evictions{eviction_signal='memory.available'}"));
  }

  private void limited(String uid) {
    pod(uid, 3, "0").tree().withObject("/spec").putArray("volumes")
        .add(Pods.json("{'name': 'cache', 'emptyDir': {'sizeLimit': '2Mi'}}"));
  }

  @Test
  void all_pods_over_their_limits_go_at_once_although_one_cannot_be_measured() throws IOException {
    List.of("unreadable", "a", "b").forEach(this::limited);
    assertEquals(Optional.of("a,b"), victimAfter(Duration.ZERO));
    limited("c");
    assertEquals(Optional.of("c"), victimAfter(Duration.ofSeconds(10)));
  }

  @Test
  void a_shortage_of_memory_does_not_wait_for_files_to_be_counted() throws IOException {
    limited("writer");
    pod("greedy", 900, "0");
    node.capacities.put(Resource.MEMORY, new Capacity(0, 4_000 * MEBI));
    assertEquals(Optional.of("greedy"), victimAfter(Duration.ZERO));
  }
}
