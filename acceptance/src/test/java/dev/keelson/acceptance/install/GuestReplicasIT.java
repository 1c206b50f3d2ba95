package dev.keelson.acceptance.install;

import static dev.keelson.acceptance.install.VolumeCluster.applyClaim;
import static dev.keelson.acceptance.install.VolumeCluster.applyPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** What an administrator does with replicated volumes, on three nodes whose traffic goes through WireGuard. */
@Tag("machines")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class GuestReplicasIT {
  private static final String CLAIM = "notes";

  private ReplicaNodeCluster cluster;
  private Shell kubectl;

  @BeforeAll
  void start() {
    Site.assumePossible();
    cluster = new ReplicaNodeCluster();
    kubectl = cluster.kubectl;
    cluster.start();
  }

  @AfterAll
  void stop() {
    Optional.ofNullable(cluster).ifPresent(ReplicaCluster::close);
  }

  @Test
  @Order(1)
  void a_claim_gets_two_copies_that_talk_through_the_tunnel() {
    kubectl.succeeds(applyClaim(CLAIM, "replicated", "32Mi") + applyPod(CLAIM));
    write(CLAIM, "first");
    assertTrue(cluster.replicas(CLAIM).isRedundant());
    cluster.replicas(CLAIM).copies()
        .forEach(copy -> assertTrue(copy.endpoint().address().matches("10\\.(?!0\\.).*\\.0"), copy::toString));
    assertEquals("true",
        kubectl.succeeds("kubectl get pod notes -o jsonpath='{.metadata.annotations.keelson\\.dev/fencing}'"));
    assertTrue(cluster.keelson("volumes").matches("(?s).*default/notes +m\\d +Current.*"));
    kubectl.untilContains("state=\"Primary\"", "kubectl get --raw /api/v1/nodes/m%d/proxy/metrics | grep volume_replica"
        .formatted(cluster.primary(CLAIM)));
  }

  @Test
  @Order(2)
  void it_grows_while_its_pod_runs() {
    kubectl.succeeds(applyClaim(CLAIM, "replicated", "64Mi"));
    kubectl.until("64Mi", "kubectl describe pvc >&2; kubectl get pvc notes -o jsonpath='{.status.capacity.storage}'");
    kubectl.succeeds("kubectl exec notes -- sh -c 'dd if=/dev/zero of=/data/large bs=1M count=40 && rm /data/large'");
    cluster.assertEqualCopies(CLAIM);
    List.of(1, 2).forEach(guest -> cluster.site.machine(guest).until("",
        "(( $(stat -c '%b * %B >= %s' " + VolumeCluster.VOLUMES + "/pvc-*/disk) ))"));
  }

  @Test
  @Order(3)
  void a_drain_waits_for_redundancy_and_hands_the_volume_over() {
    int from = cluster.primary(CLAIM);
    cluster.site.machine(from).succeeds("hostname renamed");
    var evict = "kubectl drain m" + from + " --force";
    cluster.setCutOff(3 - from, true);
    cluster.await(CLAIM, "one current copy", replicas -> !replicas.isRedundant());
    assertTrue(kubectl.run(evict + " --timeout=3s").err().contains("has only one current copy"));
    cluster.setCutOff(3 - from, false);
    kubectl.succeeds(evict + "\n" + applyPod(CLAIM));
    awaitText(CLAIM, "first");
    assertEquals(List.of("m" + (3 - from), "m" + from), cluster.replicas(CLAIM).nodesForPods());
    kubectl.succeeds("kubectl uncordon m" + from);
  }

  @Test
  @Order(4)
  void it_is_backed_up_and_restored() {
    cluster.keelson("backup save --data-dir=../server --backup-dir=backups --backup-volumes=all"
        + " --backup-volumes-repository=/backups");
    write(CLAIM, "second");
    cluster.keelson("volumes restore notes");
    awaitText(CLAIM, "first");
    cluster.assertEqualCopies(CLAIM);
    List.of(1, 2).forEach(guest -> cluster.site.machine(guest)
        .succeeds("cd " + VolumeCluster.VOLUMES + "/.replaced; grep -q second */disk; rm -r ./*"));
  }

  @Test
  @Order(5)
  void a_local_claim_is_converted_and_deleted_with_both_copies() {
    kubectl.succeeds(applyClaim("plain", "local", "32Mi") + applyPod("plain"));
    write("plain", "local");
    var other = kubectl.succeeds("kubectl get pod plain -o jsonpath='{.spec.nodeName}'").equals("m1") ? "m2" : "m1";
    cluster.keelson("volumes move plain " + other + " --replicate");
    awaitText("plain", "local");
    cluster.assertEqualCopies("plain");

    var volume = cluster.volume("plain");
    kubectl.succeeds("kubectl delete pod,pvc plain; kubectl wait --for=delete --timeout=10m pv/" + volume);
    List.of(1, 2).forEach(guest -> cluster.site.machine(guest).until("",
        "find %s /run/keelson/drbd -name '%s*' ! -path '*/.moved/*'".formatted(VolumeCluster.VOLUMES, volume)));
  }

  @Test
  @Order(6)
  void an_outdated_copy_is_used_only_on_request_and_the_newer_one_is_kept() {
    int newer = cluster.primary(CLAIM);
    cluster.setCutOff(3 - newer, true);
    write(CLAIM, "alone");
    cluster.setCutOff(newer, true);
    cluster.setCutOff(3 - newer, false);
    kubectl.untilContains("Unknown", "kubectl get node m%d -o jsonpath='{.status.conditions}'".formatted(newer));
    kubectl.succeeds("kubectl delete pod notes --force\n" + applyPod(CLAIM));
    kubectl.untilContains("node affinity", "kubectl describe pod notes");
    var promote = "volumes promote notes m" + (3 - newer);
    kubectl.refuses("loses all writes on m" + newer + " since 20", OutsideServer.keelson(promote));
    cluster.keelson(promote + " --lose-writes");
    awaitText(CLAIM, "first");

    cluster.setCutOff(newer, false);
    cluster.assertEqualCopies(CLAIM);
    cluster.site.machine(newer).succeeds("grep -q alone " + VolumeCluster.VOLUMES + "/.replaced/*.replica/disk");
  }

  @Test
  @Order(7)
  void a_pod_leaves_a_primary_whose_copy_cannot_be_attached() {
    kubectl.succeeds("kubectl delete pod notes\n"
        + applyPod(CLAIM).replace("labels:", "annotations: {keelson.dev/fencing: 'false'}, labels:"));
    awaitText(CLAIM, "first");
    int damaged = cluster.primary(CLAIM);
    var home = VolumeCluster.VOLUMES + "/" + cluster.volume(CLAIM);
    cluster.site.cutPower(damaged);
    cluster.site.editDisk(damaged, "cp %1$s/metadata /root; dd if=/dev/zero of=%1$s/metadata count=8 conv=notrunc"
        .formatted(home));
    cluster.site.boot(damaged);
    kubectl.until("VolumeOutdated", "kubectl get pod notes -o jsonpath='{.status.reason}'");
    kubectl.succeeds("kubectl delete pod notes\n" + applyPod(CLAIM));
    awaitText(CLAIM, "first");
    kubectl.untilContains("Failing", OutsideServer.keelson("volumes"));

    cluster.site.machine(damaged).succeeds("dd if=/root/metadata of=" + home + "/metadata conv=notrunc,fsync");
    cluster.assertEqualCopies(CLAIM);
  }

  @Test
  @Order(8)
  void copies_move_on_request_and_leave_a_machine_that_is_removed() {
    cluster.add(3);
    int former = cluster.secondary(CLAIM);
    cluster.keelson("volumes move notes m3");
    assertEquals(3, cluster.secondary(CLAIM));

    int removed = cluster.primary(CLAIM);
    cluster.keelson("remove m" + removed + " --timeout=20m");
    assertEquals(List.of("m3", "m" + former), cluster.replicas(CLAIM).nodesForPods());
    kubectl.succeeds(applyPod(CLAIM));
    awaitText(CLAIM, "first");
    cluster.assertEqualCopies(CLAIM);
  }

  @Test
  @Order(9)
  void a_reset_leaves_no_device() {
    cluster.site.machine(cluster.primary(CLAIM)).succeeds("""
        keelson reset --yes
        test -z "$(grep cs: /proc/drbd; losetup --list; find /run -path '*drbd*' -name '*keelson*')\"""");
  }

  private void write(String pod, String text) {
    kubectl.until("", """
        kubectl describe pod,pvc %1$s >&2
        kubectl exec %1$s -- sh -c 'echo %2$s | dd of=/data/note conv=fsync'""".formatted(pod, text));
  }

  private void awaitText(String pod, String text) {
    kubectl.until(text, "kubectl describe pod,pvc %s >&2; kubectl exec %1$s -- cat /data/note".formatted(pod));
  }
}
