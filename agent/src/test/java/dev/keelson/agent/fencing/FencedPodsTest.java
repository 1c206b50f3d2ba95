package dev.keelson.agent.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.sample.UnsupportedApi;
import dev.keelson.base.worker.SteppedWorkers;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.fencing.FencingLease;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.FencingRequest;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FencedPodsTest {
  private static final long LEASE = Fencing.LEASE.toNanos();

  @TempDir
  private Path directory;

  private final Pod pod = Pod.empty();
  private final List<String> events = new ArrayList<>();
  private Map<Path, Long> covered = Map.of();
  private SteppedWorkers workers = new SteppedWorkers();
  private int renewals;
  private long now = 1;
  private boolean guardWorks = true;
  private boolean podExists = true;

  private final class Surroundings extends UnsupportedApi implements Guard {
    @Override
    public ObjectNode patch(ResourceType type, ObjectKey key, Patch patch) {
      assertEquals(new ObjectKey("ns", "db"), key);
      if (!podExists) {
        throw new Refusal(Reason.NOT_FOUND, "not found");
      }
      return pod.tree();
    }

    @Override
    public boolean isInstalled() {
      return true;
    }

    @Override
    public boolean setDeadlines(Map<Path, Long> deadlines) throws IOException {
      if (!guardWorks) {
        throw new IOException("broken");
      }
      covered = deadlines;
      return false;
    }
  }

  @BeforeEach
  void requestFencing() {
    pod.editMetadata().setNamespace("ns").setName("db").setUid("u")
        .editAnnotations().put(FencingRequest.ANNOTATION, "true");
  }

  private Path cgroup() {
    return directory.resolve("podu");
  }

  private FencedPods startAgent() throws IOException {
    workers = new SteppedWorkers(); // Those of an earlier agent stop.
    var pods = new FencedPods(directory.resolve("run"), new Surroundings(), new Surroundings(),
        (_, _, reason, _) -> events.add(reason), "n1", () -> now, workers);
    pods.resume(Files.exists(cgroup()));
    var _ = pods.keepLease(() -> renewals++);
    return pods;
  }

  private FencedPods startPod() throws Exception {
    var pods = startAgent();
    renew(pods);
    pods.require(pod, cgroup());
    Files.createDirectory(cgroup());
    return pods;
  }

  /** Renews the lease in 10 ns, and lets the workers react. Returns whether the renewal promised fencing. */
  private boolean renew(FencedPods pods) {
    var lease = Lease.empty();
    lease.editSpec().setRenewTime(Instant.EPOCH.plusSeconds(1));
    var stored = pods.write(lease, sent -> {
      now += 10;
      return sent;
    });
    workers.advance(Duration.ofSeconds(2));
    return FencingLease.isEnforced(stored);
  }

  private String refusal(FencedPods pods) {
    return assertThrows(FencingFailure.class, () -> pods.require(pod, cgroup())).reason();
  }

  @Test
  void a_pod_starts_only_during_the_lease_which_counts_from_the_sending() throws Exception {
    var pods = startAgent();
    pods.require(Pod.empty(), directory.resolve("unfenced"));
    assertEquals(FencingFailure.NO_LEASE, refusal(pods));
    renew(pods);
    pods.require(pod, cgroup());
    assertEquals(Map.of(cgroup(), 1 + LEASE), covered);

    now = 1 + LEASE;
    assertEquals(FencingFailure.NO_LEASE, refusal(pods));
    renew(pods);
    pods.require(pod, cgroup());
    assertEquals(List.of("FencingLeaseExpired", "FencingLeaseRenewed"), events);
  }

  @Test
  void a_pod_that_was_deleted_during_a_gap_stays_stopped() throws Exception {
    var pods = startPod();
    now += LEASE;
    podExists = false;
    assertTrue(renew(pods));
    assertEquals(FencingFailure.NO_LEASE, refusal(pods));
    assertEquals(Map.of(cgroup(), 0L), covered);
  }

  @Test
  void the_next_agent_extends_the_deadline_before_it_has_read_any_pod() throws Exception {
    startPod();
    now = 100;
    renew(startAgent());
    assertEquals(Map.of(cgroup(), 100 + LEASE), covered);
  }

  @Test
  void a_pod_is_covered_until_its_cgroup_is_removed() throws Exception {
    var pods = startPod();
    pods.release("u");
    renew(pods);
    assertEquals(Set.of(cgroup()), covered.keySet());
    Files.delete(cgroup());
    renew(pods);
    assertEquals(Map.of(), covered);
    assertEquals(List.of(), FencedPod.readAll(directory.resolve("run")));
  }

  @Test
  void the_workers_run_only_while_the_node_has_a_fenced_pod() throws Exception {
    var pods = startAgent();
    renew(pods);
    assertTrue(workers.isIdle());

    pods.require(pod, cgroup());
    workers.advance(Fencing.RENEWAL_PERIOD.multipliedBy(2));
    assertEquals(3, renewals);

    pods.release("u");
    workers.advance(Fencing.RENEWAL_PERIOD);
    assertTrue(workers.isIdle());
  }

  @Test
  void nothing_is_promised_until_the_pods_of_an_older_agent_are_covered() throws Exception {
    Files.createDirectory(cgroup());
    var pods = startAgent();
    assertFalse(renew(pods));
    pods.adopt(List.of(pod), _ -> cgroup());
    assertEquals(Set.of(cgroup()), covered.keySet());
    assertTrue(renew(pods));
  }

  @Test
  void without_a_guard_the_agent_starts_nothing_promises_nothing_and_kills_at_the_deadline() throws Exception {
    var pods = startPod();
    guardWorks = false;
    assertEquals(FencingFailure.NO_GUARD, refusal(pods));
    assertFalse(renew(pods));

    var process = Tools.HOST.start("cat");
    try (var _ = process.getOutputStream()) {
      Files.writeString(cgroup().resolve("cgroup.procs"), process.pid() + "\n");
      now = 1 + LEASE;
      workers.advance(Duration.ofSeconds(1));
    }
    assertEquals(128 + 9, process.waitFor());
    assertEquals(List.of("FencingGuardFailed", "FencingLeaseExpired"), events);
  }
}
