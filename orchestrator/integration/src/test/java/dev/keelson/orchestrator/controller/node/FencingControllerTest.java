package dev.keelson.orchestrator.controller.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.fencing.FencedNodes;
import dev.keelson.orchestrator.fencing.FencingLease;
import dev.keelson.orchestrator.fencing.LeaseHolder;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Eventually;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test acts as the node, and has the clock. */
final class FencingControllerTest {
  private static final ObjectKey NODE = ObjectKey.of("north");
  private static final ObjectKey LEASE = new ObjectKey("kube-node-lease", "north");
  private static final ObjectKey POD = new ObjectKey("default", "db-0");

  private final LeaseHolder holder = new LeaseHolder();
  private final List<String> events = new ArrayList<>();
  private Runnable onEvent = () -> { };
  private LiveApi api;
  private ApiClient client;
  private FencingController controller;
  private long nanos;

  @BeforeEach
  void start(@TempDir Path directory) {
    api = LiveApi.start(directory);
    client = api.admin();
    api.awaitAccount("default");
    api.awaitAccount(LEASE.namespace());
    var given = api.context("node-controller", 1);
    controller = new FencingController(new ControllerContext(given.client(), given.informers(), (_, _, reason, _) -> {
      events.add(reason);
      onEvent.run();
    }, given.clock(), given.random()), () -> nanos);
    client.create(Node.TYPE, "", Node.of(Yaml.object("metadata: {name: north}")));
    client.create(Lease.TYPE, LEASE.namespace(), Lease.of(Yaml.object("metadata: {name: north}")));
    var claim = client.create(PersistentVolumeClaim.TYPE, "default", PersistentVolumeClaim.of(Yaml.object("""
        metadata: {name: data}
        spec: {volumeName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}""")));
    client.patch(PersistentVolumeClaim.TYPE, ObjectKey.of(claim), merge("status: {phase: Bound}").status());
    client.create(Pod.TYPE, "default", pod("true"));
    renewAndClaim();
    assertEquals(Outcome.checkAgainAfter(Duration.ofSeconds(33)), reconcileAfter(0));
  }

  @AfterEach
  void stop() {
    api.close();
  }

  @Test
  void a_silent_node_loses_its_pod_and_volume_and_is_tainted_until_it_returns() {
    assertEquals(Outcome.checkAgainAfter(Duration.ofSeconds(1)), reconcileAfter(32));
    assertEquals(List.of(), events);
    reconcileAfter(1);
    assertEquals(Optional.empty(), client.find(Pod.TYPE, POD));
    reconcileAfter(1);
    assertEquals(Set.of("disk"), FencedNodes.volumes(client.get(Node.TYPE, NODE)));

    renew(true);
    reconcileAfter(0);
    assertFalse(FencedNodes.isFenced(client.get(Node.TYPE, NODE)));
    assertEquals(List.of("NodeFenced", "PodFenced", "NodeUnfenced"), events);
  }

  @Test
  void a_node_that_returns_between_revocation_and_deletion_keeps_its_pod() {
    onEvent = this::renewAndClaim;
    assertInstanceOf(Outcome.RetryWithBackoff.class, reconcileAfter(33));
    assertEquals(List.of("NodeFenced"), events);
    assertTrue(holder.deadline(client.get(Pod.TYPE, POD).uid()).isPresent());
  }

  @Test
  void a_pod_that_a_finalizer_keeps_fails_and_does_not_start_again() {
    client.patch(Pod.TYPE, POD, merge("metadata: {finalizers: [example.com/keep]}"));
    reconcileAfter(33);
    renewAndClaim();
    var pod = client.get(Pod.TYPE, POD);
    assertEquals(PodPhase.FAILED, pod.status().phase());
    assertEquals(OptionalLong.empty(), holder.deadline(pod.uid()));
  }

  @Test
  void after_a_renewal_by_an_older_agent_the_pod_stays_with_one_warning() {
    reconcileAfter(1);
    renew(false);
    reconcileAfter(0);
    reconcileAfter(33);
    assertEquals(List.of("FencingUnavailable"), events);
    assertFalse(client.get(Pod.TYPE, POD).isDeleting());
  }

  @Test
  void the_api_refuses_a_wrong_value_and_a_change_on_a_node() {
    var wrong = assertThrows(Refusal.class, () -> client.create(Pod.TYPE, "default", pod("yes"))).text();
    assertTrue(wrong.contains("metadata.annotations[keelson.dev/fencing]: Unsupported value: \"yes\""), wrong);
    var removal = merge("metadata: {annotations: {keelson.dev/fencing: null}}");
    for (var patch : List.of(removal, removal.status())) {
      var refused = assertThrows(Refusal.class, () -> client.patch(Pod.TYPE, POD, patch)).text();
      assertTrue(refused.contains("may not change once the pod has a node"), refused);
    }
  }

  private static Pod pod(String fencing) {
    return Pod.of(Yaml.object("""
        metadata:
          name: db-0
          annotations: {keelson.dev/fencing: '%s'}
          ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: u, controller: true}]
        spec:
          nodeName: north
          containers: [{name: c, image: i}]
          volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]
        """.formatted(fencing)));
  }

  private static Patch merge(String yaml) {
    return Patch.merge(Yaml.object(yaml));
  }

  private void renew(boolean enforcing) {
    var lease = client.get(Lease.TYPE, LEASE);
    lease.editSpec().setRenewTime(Instant.parse("2026-06-01T12:00:00.123400789Z").plusNanos(nanos));
    if (enforcing) {
      FencingLease.markEnforced(lease);
    }
    holder.recordRenewal(client.update(Lease.TYPE, lease), nanos, nanos);
  }

  private void renewAndClaim() {
    renew(true);
    var claim = holder.claim(client.get(Pod.TYPE, POD).uid(), nanos).orElseThrow();
    holder.recordClaim(claim, client.patch(Pod.TYPE, POD, Patch.strategic(claim.patch()).status()));
  }

  private Outcome reconcileAfter(long seconds) {
    nanos += Duration.ofSeconds(seconds).toNanos();
    for (ObjectType<?> type : List.of(Node.TYPE, Pod.TYPE, Lease.TYPE, PersistentVolumeClaim.TYPE)) {
      new Eventually(api, ResourceType.of(type)).that(() -> "stale cache of " + type.kind(),
          () -> versions(client.list(type, Selection.ALL)).equals(versions(api.informers().of(type).all())));
    }
    return controller.reconcile(NODE);
  }

  private static Set<String> versions(List<? extends ApiObject> objects) {
    return objects.stream().map(object -> object.metadata().resourceVersion()).collect(Collectors.toSet());
  }
}
