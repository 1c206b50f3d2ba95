package dev.keelson.acceptance.install;

import static dev.keelson.acceptance.install.VolumeCluster.VOLUMES;
import static dev.keelson.acceptance.install.VolumeCluster.applyClaim;
import static dev.keelson.acceptance.install.VolumeCluster.applyPod;

import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Volumes, fencing, and what depends on cgroups in {@code PodsIT}, with cgroup v2, systemd and containerd 2. */
@Tag("machines")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class GuestPodsIT {
  private static GuestNode node;
  private static boolean hasWatchdog;

  @BeforeAll
  static void install() {
    Site.assumePossible();
    node = new GuestNode();
    node.install("dpkg --install /opt/unstable/containerd_*.deb");
    // An emulated guest may stall for longer than the timeout, so this watchdog only logs when it expires.
    hasWatchdog = node.shell().run("modprobe softdog soft_noboot=1").exit() == 0;
    node.join();
    node.kubectl().untilContains("containerd://2.", "kubectl get nodes -o wide");
  }

  @AfterAll
  static void stop() {
    if (node != null) {
      node.close();
    }
  }

  @ParameterizedTest
  @Order(1)
  @CsvSource({"ext4, rw, image", "xfs, prjquota, project", "'ext4 -O quota,project', prjquota, project"})
  void a_sized_claim_is_limited_grows_in_use_and_is_restored(String type, String options, String limit) {
    var guest = node.shell();
    var kubectl = node.kubectl();
    var write = "kubectl exec sized -- dd if=/dev/zero of=/data/large bs=1M count=40 conv=fsync 2>&1";
    guest.succeeds("truncate -s 2G /disk; mkfs.%s -q /disk; mount -o loop,%s /disk %s; mkdir -p /backups"
        .formatted(type, options, VOLUMES));
    try {
      kubectl.succeeds(applyClaim("sized", "local-sized", "32Mi") + applyPod("sized"));
      kubectl.until("", "kubectl describe pvc,pods >&2; kubectl exec sized -- sh -c 'echo saved >/data/note'");
      guest.succeeds("ls " + VOLUMES + "/pvc-*/" + limit);
      kubectl.succeeds("{ " + write + " || true; } | grep -iE 'no space left|quota exceeded'");

      kubectl.succeeds(applyClaim("sized", "local-sized", "64Mi"));
      kubectl.until("64Mi", "kubectl get events >&2; kubectl get pvc sized -o jsonpath='{.status.capacity.storage}'");
      kubectl.succeeds(write + """

          kubectl exec sized -- sh -c 'cd /data; rm large; exec </dev/null >/dev/null 2>&1
            while sleep 1; do echo >>busy; done &'""");

      node.keelson("backup save --data-dir=../server --backup-dir=backups --backup-volumes=all"
          + " --backup-volumes-repository=/backups");
      kubectl.succeeds("kubectl exec sized -- rm /data/note");
      node.keelson("volumes restore sized");
      kubectl.until("saved", "kubectl exec sized -- cat /data/note");
    } finally {
      // With this claim's backup in the catalog, the restore of the next one would ask for a choice.
      kubectl.succeeds("kubectl delete pods,pvc -l claim");
      kubectl.succeeds("kubectl -n kube-system delete cm -l keelson.dev/volume-backups");
      kubectl.until("", "kubectl get pv -o name");
      guest.until("", "umount " + VOLUMES + "; rm /disk");
    }
  }

  @TestFactory
  Stream<DynamicTest> pods_are_limited_measured_and_resized() {
    return node.manifests()
        .testsOneAtATime("environment.yaml", "inside.yaml", "observed.yaml", "resize.yaml", "trouble.yaml");
  }

  /** Last, because the node may become NotReady. */
  @Test
  @Order(Integer.MAX_VALUE)
  void the_guard_kills_a_fenced_pod_while_the_agent_is_stopped() {
    var guest = node.shell();
    var processes = "pgrep -cxf 'sleep 86053' || true";
    var watchdog = "cat /sys/class/watchdog/watchdog0/state";
    node.kubectl().succeeds("""
        kubectl run fenced --image=busybox:1 --annotations=keelson.dev/fencing=true \
          --overrides='{"spec": {"tolerations": [{"operator": "Exists"}]}}' -- sleep 86053""");
    guest.until("1", processes);
    var guard = guest.succeeds("pgrep -x keelson-guard").strip();
    guest.succeeds("grep '/keelson-guard-.*[.]scope$' /proc/" + guard + "/cgroup");

    guest.succeeds("systemctl stop keelson-agent");
    guest.until("0", processes);
    if (hasWatchdog) {
      guest.succeeds("ls -l /proc/" + guard + "/fd | grep /dev/watchdog0");
      guest.until("active", watchdog);
    }
    guest.succeeds("systemctl start keelson-agent");
    guest.until("1", processes);
    guest.until(guard, "pgrep -x keelson-guard");

    node.kubectl().succeeds("kubectl delete pod fenced --grace-period=1");
    guest.until("0", "pgrep -cx keelson-guard || true");
    if (hasWatchdog) {
      guest.until("inactive", watchdog);
    }
  }
}
