package dev.keelson.acceptance.install;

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

/** Fencing, and the manifests of {@code PodsIT} that depend on cgroups, with cgroup v2, systemd and containerd 2. */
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
