package dev.keelson.orchestrator.operations.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Next;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.join.RestoreNotice;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeClaims;
import dev.keelson.orchestrator.volume.data.BackupCopy;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobItem;
import dev.keelson.orchestrator.volume.data.Peer;
import dev.keelson.orchestrator.volume.data.Replica;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.Repository;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.orchestrator.volume.data.Transfer.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TransfersTest {
  private static final ObjectKey CLAIM = TwoNodes.CLAIM;
  private static final ObjectKey NEW = new ObjectKey("default", "new");

  private final LiveApi api;
  private final TwoNodes nodes;

  TransfersTest(@TempDir Path directory) {
    api = LiveApi.start(directory);
    nodes = new TwoNodes(api);
  }

  @AfterEach
  void close() {
    api.close();
  }

  /** Gives each transfer enough steps to reach the phase, and returns the phases that they are in. */
  private List<Phase> driveTo(Phase last, String... volumes) throws IOException, InterruptedException {
    for (int step = 0; step < 12; step++) {
      for (var volume : volumes) {
        if (nodes.state(volume).transfer().phase() != last) {
          nodes.driver(volume).step();
        }
      }
      if (nodes.admin.find(Pod.TYPE, TwoNodes.POD).filter(Pod::isDeleting).isPresent()) {
        nodes.remove(ResourceTypes.PODS, TwoNodes.POD);
      }
    }
    return Stream.of(volumes).map(volume -> nodes.state(volume).transfer().phase()).toList();
  }

  private static void assertFails(String expected, Executable call) {
    var message = String.valueOf(assertThrows(IOException.class, call).getMessage());
    assertTrue(message.contains(expected), message);
  }

  @Test
  void a_conversion_and_a_restore_commit_a_record_with_one_copy_to_adopt() throws Exception {
    nodes.deploy("data");
    assertFails("node b needs the package drbd-utils",
        () -> nodes.transfers().move(CLAIM, "b", new Transfer.Move(true)));
    for (var node : List.of("a", "b")) {
      nodes.admin.patch(Node.TYPE, ObjectKey.of(node), Patch.merge(Yaml.object("""
          metadata: {annotations: {keelson.dev/drbd: v1, keelson.dev/volume-room: 99000000 v1}}
          status: {nodeInfo: {kubeletVersion: v1}}
          """)).status());
    }
    nodes.transfers().move(CLAIM, "b", new Transfer.Move(true));
    assertEquals(List.of(Phase.DONE), driveTo(Phase.DONE, "data"));
    var converted = Replicas.of(nodes.state("data").volume()).orElseThrow();
    assertEquals(List.of(Replica.requested("b")), converted.copies());
    assertTrue(converted.isCurrent("b"));

    nodes.restore(CLAIM, "a");
    assertEquals(List.of(Phase.DONE), driveTo(Phase.DONE, "data"));
    var restored = nodes.state("data").volume();
    assertEquals(List.of(Replica.requested("a")), Replicas.of(restored).orElseThrow().copies());
    assertEquals(List.of("a"), PersistentVolumes.localNodes(restored));
  }

  @Test
  void the_claims_of_a_pod_wait_for_each_other_and_fail_or_move_together() throws Exception {
    nodes.deploy("data", "log");
    var pod = nodes.admin.get(Pod.TYPE, TwoNodes.POD);
    nodes.agent("a", "log").isSlow = true;
    assertEquals(List.of("data", "log"), nodes.transfers().move(CLAIM, ""));
    assertEquals(List.of(Phase.COPYING, Phase.COPYING), driveTo(Phase.DONE, "data", "log"));
    assertEquals(pod, nodes.admin.get(Pod.TYPE, TwoNodes.POD));

    nodes.agent("a", "log").isSlow = false;
    nodes.agent("a", "log").inUse = true;
    assertEquals(List.of(Phase.STOPPING, Phase.STOPPING), driveTo(Phase.DONE, "data", "log"));
    nodes.agent("a", "log").failsNextJob = true;
    assertEquals(List.of(Phase.FAILED, Phase.FAILED), driveTo(Phase.DONE, "data", "log"));
    assertFails("claim default/log cannot move: node a: SEAL FAILED", () -> nodes.await("data"));

    nodes.agent("a", "log").inUse = false;
    nodes.transfers().move(CLAIM, "b");
    assertEquals(List.of(Phase.DONE, Phase.DONE), driveTo(Phase.DONE, "data", "log"));
    assertEquals("b", VolumeClaims.selectedNode(nodes.admin.get(PersistentVolumeClaim.TYPE, CLAIM)));
    assertEquals(2, nodes.admin.list(Event.TYPE, Selection.ofFields("reason=VolumeMoved")).size());
  }

  /** The volume "data" leads, because of its name. */
  @ParameterizedTest
  @CsvSource({"true, DONE, b", "false, FAILED, a"})
  void nothing_splits_the_claims_of_a_pod_between_their_commits(boolean leaderCommits, Phase end, String node)
      throws Exception {
    nodes.deploy("data", "log");
    nodes.transfers().move(CLAIM, "b");
    driveTo(Phase.STOPPING, "data", "log");
    assertEquals(List.of(Phase.STOPPING), driveTo(Phase.COMMITTED, "log"));
    var log = new ObjectKey("default", "log");
    if (leaderCommits) {
      assertEquals(List.of(Phase.COMMITTED), driveTo(Phase.COMMITTED, "data"));
      assertThrows(UserError.class, () -> nodes.transfers().cancel(log));
    } else {
      nodes.transfers().cancel(log);
    }
    nodes.agent("b", "log").restart(); // which would fail its RECEIVE
    assertEquals(List.of(end, end), driveTo(Phase.DONE, "data", "log"));
    assertEquals(List.of("live", "live"), List.of(nodes.agent(node, "data").home, nodes.agent(node, "log").home));
  }

  @ParameterizedTest
  @CsvSource({"true, DONE", "false, FAILED"})
  void a_command_that_is_killed_between_the_claims_of_a_pod_moves_all_or_none(boolean isRepeated, Phase end)
      throws Exception {
    nodes.deploy("data", "log");
    var writes = new AtomicLong();
    nodes.beforeWrite = () -> assertNotEquals(4, writes.incrementAndGet());
    assertThrows(AssertionError.class, () -> nodes.transfers().move(CLAIM, "b"));
    assertEquals(List.of(Phase.COPYING), driveTo(Phase.DONE, "data"));
    if (isRepeated) {
      assertEquals(List.of(end, end), driveTo(end, nodes.transfers().move(CLAIM, "").toArray(String[]::new)));
    } else {
      var driver = nodes.driver("data");
      nodes.pass(Agents.AGENT_TIMEOUT.plusSeconds(1));
      driver.step();
      assertEquals(List.of(end), driveTo(end, "data"));
    }
  }

  @Test
  void a_move_is_refused_if_its_pod_would_stay_pending() {
    nodes.deploy(pod -> pod.editSpec().editContainers().getFirst().editResources().editRequests().texts()
        .put("cpu", "2"), "data");
    assertFails("pod default/app would not be scheduled on node b (Insufficient cpu)",
        () -> nodes.transfers().move(CLAIM, "b"));
  }

  @Test
  void neither_a_grace_period_nor_a_finalizer_keeps_a_transfer_from_its_data() throws Exception {
    nodes.deploy(pod -> {
      pod.editSpec().setTerminationGracePeriodSeconds(3_600_000);
      pod.editMetadata().setFinalizers(List.of("example.com/forever"));
    }, "data");
    nodes.transfers().move(CLAIM, "b");
    driveTo(Phase.STOPPING, "data");
    nodes.agent("a", "data").inUse = true;
    nodes.driver("data").step();
    assertEquals(ClaimPods.GRACE_MAX.toSeconds(),
        nodes.admin.get(Pod.TYPE, TwoNodes.POD).metadata().deletionGracePeriodSeconds().orElseThrow());
    nodes.admin.delete(Pod.TYPE, TwoNodes.POD, Deletion.defaults().graceSeconds(0));
    nodes.agent("a", "data").inUse = false;
    for (int step = 0; step < 4; step++) {
      nodes.driver("data").step();
    }
    assertEquals(Next.retry(), nodes.driver("data").step());
    var transfer = nodes.state("data").transfer();
    assertTrue(transfer.status() instanceof Transfer.Retrying(var cause) && cause.contains("example.com/forever"));
    assertEquals("", nodes.agent("a", "data").held);
    assertEquals(List.of(Phase.DONE), driveTo(Phase.DONE, "data"));
  }

  @Test
  void a_repeated_command_joins_its_transfer_and_another_is_refused() throws Exception {
    nodes.deploy("data");
    nodes.transfers().move(CLAIM, "b");
    var first = nodes.state("data").transfer();
    assertEquals(List.of("data"), nodes.transfers().move(CLAIM, ""));
    assertFails("is being moved to node b", () -> nodes.transfers().move(CLAIM, "a"));
    assertFails("is being moved to node b", () -> nodes.restore(CLAIM, ""));
    assertEquals(first, nodes.state("data").transfer());
    var created = nodes.restore(NEW, "");
    assertEquals(created, nodes.restore(NEW, ""));
  }

  @Test
  void a_move_that_cannot_work_changes_nothing() {
    nodes.deploy("data");
    nodes.beforeWrite = () -> {
      throw new AssertionError("a write");
    };
    assertFails("default/new does not exist", () -> nodes.transfers().move(NEW, "b"));
    assertFails("node c does not exist", () -> nodes.transfers().move(CLAIM, "c"));
    assertFails("already on node a", () -> nodes.transfers().move(CLAIM, "a"));
    nodes.isOutdated = true;
    assertFails("upgrade the agent of a", () -> nodes.transfers().move(CLAIM, "b"));
    nodes.setReady("a", false);
    assertFails("keelson volumes restore default/data", () -> nodes.transfers().move(CLAIM, "b"));
    nodes.admin.delete(PersistentVolumeClaim.TYPE, CLAIM, Deletion.defaults());
    assertFails("is being deleted", () -> nodes.transfers().move(CLAIM, "b"));
  }

  @Test
  void an_agent_that_cannot_be_verified_gets_no_password() throws Exception {
    var volume = nodes.restore(NEW, "b");
    nodes.admin.patch(Node.TYPE, ObjectKey.of("b"), Patch.merge(Yaml.object("metadata: {annotations: null}")));
    driveTo(Phase.ABORTING, volume);
    assertEquals(Agents.noCertificateError("b"), nodes.state(volume).transfer().message());
    assertEquals("", nodes.agent("b", volume).incoming);
  }

  @Test
  @Timeout(120)
  void a_server_that_becomes_the_leader_restores_into_a_new_claim() throws Exception {
    var volume = nodes.restore(NEW, "b");
    var asked = new AtomicBoolean();
    try (var _ = TransferDriver.start(new RestClient(nodes), () -> asked.getAndSet(true), new Random(1))) {
      nodes.await(volume);
    }
    var claim = nodes.admin.get(PersistentVolumeClaim.TYPE, NEW);
    assertEquals(volume, claim.spec().volumeName());
    assertEquals("", PersistentVolumes.mismatch(nodes.state(volume).volume(), claim));
    assertEquals(ModelAgent.BACKUP, nodes.agent("b", volume).home);
  }

  @Test
  void only_a_claim_of_the_same_name_gets_the_labels() throws Exception {
    driveTo(Phase.DONE, nodes.restore(CLAIM, ""), nodes.restore(NEW, ""));
    assertEquals("db", nodes.admin.get(PersistentVolumeClaim.TYPE, CLAIM).label("app"));
    assertEquals("", nodes.admin.get(PersistentVolumeClaim.TYPE, NEW).label("app"));
  }

  @Test
  void a_lost_key_fails_a_restore_and_is_not_replaced() throws Exception {
    nodes.deploy("data");
    new Catalog(nodes.admin).add(nodes.admin.get(PersistentVolume.TYPE, ObjectKey.of("data")), Map.of(), TwoNodes.COPY);
    assertEquals(List.of(Phase.FAILED), driveTo(Phase.DONE, nodes.restore(CLAIM, "")));
    assertFails("the key to the backups of volumes, is missing", () -> nodes.await("data"));
    assertEquals(List.of(), nodes.admin.list(ResourceTypes.SECRETS, Selection.ALL).items());
  }

  @Test
  @Timeout(120)
  void a_job_without_progress_is_given_up() throws Exception {
    var volume = nodes.restore(NEW, "b");
    nodes.agent("b", volume).isSlow = true;
    var job = new Job("slow", Job.Kind.RESTORE, nodes.state(volume).transfer().id(),
        List.of(new JobItem(volume, 0, false, "", "", List.of())), Repository.NONE, Peer.NONE);
    var nanos = new AtomicLong();
    assertFails("no progress for 6 hours", () -> new Agents(new RestClient(nodes))
        .run("b", job, _ -> { }, () -> nanos.addAndGet(Agents.STALL_TIMEOUT.toNanos() / 3)));
  }

  @Test
  void a_failed_restore_deletes_its_new_claim_and_still_reports_the_cause() throws Exception {
    var volume = nodes.restore(NEW, "b");
    nodes.agent("b", volume).failsNextJob = true;
    driveTo(Phase.FAILED, volume);
    assertTrue(nodes.admin.get(PersistentVolumeClaim.TYPE, NEW).isDeleting());
    assertTrue(nodes.state(volume).volume().isDeleting());
    nodes.remove(ResourceTypes.PERSISTENT_VOLUMES, ObjectKey.of(volume));
    assertFails("node b: RESTORE FAILED", () -> nodes.await(volume));
  }

  @Test
  void a_restore_replaces_a_move_to_a_lost_node_and_keeps_its_pods() throws Exception {
    nodes.deploy("data");
    nodes.transfers().move(CLAIM, "b");
    driveTo(Phase.COMMITTED, "data");
    nodes.remove(ResourceTypes.NODES, ObjectKey.of("b"));
    assertEquals(List.of(Phase.DONE), driveTo(Phase.DONE, nodes.restore(CLAIM, "")));
    assertEquals(ModelAgent.BACKUP, nodes.agent("a", "data").home);
    assertEquals("", nodes.admin.get(Pod.TYPE, TwoNodes.POD).spec().nodeName());
  }

  @Test
  void a_restore_of_the_cluster_aborts_only_earlier_transfers() throws Exception {
    nodes.deploy("data");
    nodes.transfers().move(CLAIM, "b");
    var notice = new RestoreNotice(nodes.admin);
    notice.publish(Long.parseLong(nodes.state("data").volume().metadata().resourceVersion()) + 1);
    List.of("a", "b").forEach(notice::claim);
    assertEquals(List.of(Phase.FAILED, Phase.DONE), driveTo(Phase.DONE, "data", nodes.restore(NEW, "")));
  }

  @Test
  void only_the_commit_changes_the_node_and_path() throws Exception {
    nodes.deploy("data");
    nodes.transfers().move(CLAIM, "b");
    assertThrows(Refusal.class, () -> nodes.state("data").commit("/b"));
    driveTo(Phase.STOPPING, "data");
    var state = nodes.state("data");
    assertThrows(Refusal.class, () -> state.write(volume -> PersistentVolumes.setLocation(volume.copy(), "a", "/b")));
    assertThrows(Refusal.class, () -> state.write(volume -> PersistentVolumes.setLocation(volume.copy(), "b", "/a")));
    assertThrows(Refusal.class, () -> state.write(
        volume -> PersistentVolumes.setLocation(state.transfer().inPhase(Phase.COMMITTED).annotate(volume), "c",
            "/b")));
  }

  @Test
  void the_secret_of_a_killed_command_is_deleted_later() throws Exception {
    var used = new TransferSecret(nodes.admin, nodes.state(nodes.restore(NEW, "")).transfer().id());
    var unused = new TransferSecret(nodes.admin, "killed");
    unused.create(used.read().orElseThrow());
    TransferSecret.deleteUnused(nodes.admin, SystemTime.CLOCK.instant());
    assertTrue(unused.read().isPresent());
    TransferSecret.deleteUnused(nodes.admin, Instant.MAX);
    assertTrue(unused.read().isEmpty() && used.read().isPresent());
  }

  @Test
  void two_servers_share_the_catalog_and_its_key() {
    nodes.deploy("data");
    var volume = nodes.admin.get(PersistentVolume.TYPE, ObjectKey.of("data"));
    var one = new Catalog(new RestClient(nodes));
    var other = new Catalog(nodes.admin);
    var newer = new BackupCopy("s2", "2026-01-01T00:00:00.5Z", "/backups", "other", "a", 1, false);
    nodes.beforeWrite = () -> other.add(volume, Map.of(), newer);
    one.add(volume, Map.of(), TwoNodes.COPY);
    assertEquals(List.of(TwoNodes.COPY, newer), other.all().getFirst().copies());
    other.remove("data", Set.of("s1"));
    assertEquals(List.of(newer), other.all().getFirst().copies());
    other.remove("data", Set.of("s2"));
    assertEquals(List.of(), other.all());

    nodes.beforeWrite = () -> other.password("data");
    assertEquals(one.password("data"), other.password("data"));
    assertNotEquals(one.password("data"), one.password("log"));
  }

  /** Node a has written the snapshot s1 to /backups. Without a loss, the job fails for another cause. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      b | /backups | {"snapshots": ["s1"], "problem": "it is damaged", "reread": "1/1"} | true
      b | /copy    | {"snapshots": ["s1"], "problem": "it is damaged", "reread": "1/1"} | false
      a | /backups | {"snapshots": ["s1"]}                                              | true
      b | /backups | {"snapshots": ["s1"]}                                              | false
      a | /backups | {"snapshots": ["s0"], "problem": "it is damaged", "reread": "1/1"} | false
      a | /backups | malformed                                                          | false
      a | /backups | ''                                                                 | false
      """)
  void a_failed_restore_records_the_loss_of_its_own_snapshot(String node, String base, String loss, boolean isRecorded)
      throws Exception {
    nodes.deploy("data");
    var catalog = new Catalog(nodes.admin);
    var _ = catalog.password("data");
    catalog.add(nodes.admin.get(PersistentVolume.TYPE, ObjectKey.of("data")), Map.of(), TwoNodes.COPY);
    var before = catalog.find("data").orElseThrow();
    nodes.agent(node, "data").failsNextJob = true;
    nodes.agent(node, "data").failure = loss.isEmpty() ? Map.of() : Map.of("loss", loss);
    nodes.transfers().restore(before, before.copies(), CLAIM, new Destination(node, false, _ -> { }),
        new Repository(base, "", "", Map.of(), ""));
    assertEquals(List.of(Phase.FAILED), driveTo(Phase.DONE, "data"));

    var after = catalog.find("data").orElseThrow();
    assertEquals(isRecorded, !after.equals(before));
    var audit = after.audit(base);
    assertEquals(isRecorded, after.isLost(TwoNodes.COPY) && audit.problem().startsWith("snapshot s1 of "));
    assertEquals(isRecorded && loss.contains("1/1") ? "1/1" : "", audit.reread());
  }
}
