package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** What leaves the nodes unusable for other tests. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class TeardownCases {
  private static final String RUN = "kubectl run %s --image=busybox"
      + " --overrides='{\"spec\": {\"nodeName\": \"node2\", \"terminationGracePeriodSeconds\": 1}}' -- sleep %s";

  /** The servers are frozen while their directories are replaced, and restarted by their nodes when they are killed. */
  private static final String RESTORE = """
      set -e
      peer() { echo https://$KEELSON_NETWORK.0.1$1:2380; }
      for n in 1 2 3; do
        dist/target/keelson/bin/etcdutl snapshot restore $KEELSON_RUN/backup.db --data-dir $KEELSON_RUN/restored$n \\
          --name m$n --initial-advertise-peer-urls $(peer $n) \\
          --initial-cluster m1=$(peer 1),m2=$(peer 2),m3=$(peer 3)
        server[n]=$(./dev node $n pgrep -of 'Main server')
      done
      for n in 1 2 3; do ./dev node $n kill -STOP ${server[n]}; done
      for n in 1 2 3; do
        mv $KEELSON_RUN/node$n/member $KEELSON_RUN/replaced$n
        mv $KEELSON_RUN/restored$n $KEELSON_RUN/node$n/member
        ./dev node $n kill -9 ${server[n]}
      done
      rm -r $KEELSON_RUN/backup.db $KEELSON_RUN/replaced[123]""";

  private final ThreeNodes nodes;

  TeardownCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  /** Without {@code --bump-revision}, so the agents have seen revisions that the store does not have. */
  @Order(0)
  @Test
  void agents_follow_a_store_that_was_restored() {
    nodes.succeeds(RUN.formatted("in-backup", 3701));
    nodes.until("runs", "kubectl exec in-backup -- echo runs");
    var kept = nodes.succeeds("./dev node 2 pgrep -xf 'sleep 3701'");
    nodes.succeeds("ETCDCTL_API=3 etcdctl --endpoints=127.0.0.1:$KEELSON_PORT_BASE"
        + " snapshot save $KEELSON_RUN/backup.db");
    nodes.succeeds(RUN.formatted("not-in-backup", 3702));
    nodes.until("runs", "kubectl exec not-in-backup -- echo runs");

    nodes.succeeds(RESTORE);

    nodes.untilFails("NotFound", "kubectl get pod not-in-backup");
    nodes.until("runs", RUN.formatted("after-restore", 3703) + " >&2; kubectl exec after-restore -- echo runs");
    nodes.until("0", "./dev node 2 pgrep -cxf 'sleep 3702' || true");
    assertEquals(kept, nodes.succeeds("./dev node 2 pgrep -xf 'sleep 3701'"));
  }

  /** Late, because its node takes no pods for five minutes. */
  @Order(1)
  @Test
  void a_pod_that_fills_the_disk_goes_with_its_files() {
    // Otherwise the agent could free enough space by removing images, and evict nothing.
    nodes.removeLargeImagesFromSmallDisk();
    nodes.succeeds("""
        kubectl apply -f - <<'END'
        apiVersion: v1
        kind: Pod
        metadata: {name: fills}
        spec:
          nodeName: node3
          containers:
          - {name: c, image: busybox, volumeMounts: [{name: cache, mountPath: /cache}],
             command: [sh, -c, "dd if=/dev/zero of=/cache/all bs=1M count=4096; sleep 3600"]}
          volumes: [{name: cache, emptyDir: {}}]
        END""");
    nodes.until("Failed Evicted", "kubectl get pod fills -o jsonpath='{.status.phase} {.status.reason}'");
    nodes.until("enough", "./dev node 3 df -m /var/lib | awk 'END { if ($4 > 1024) print \"enough\" }'");
  }

  /** After all others, which need the nodes. Each moment is known by something that {@code up} has just made. */
  @Order(2)
  @Test
  void down_stops_pods_gracefully_and_leaves_nothing_also_after_an_up_that_was_killed() {
    // All that the kernel has for the nodes is named after this machine's interface to them.
    var name = nodes.succeeds("ip -o route show $KEELSON_NETWORK.0.0/24 | cut -d' ' -f3").strip();
    var left = "{ ip netns list; ip -o link; ls -d /sys/fs/cgroup/* /sys/fs/cgroup/*/*; } | grep " + name
        + "; pgrep -af $KEELSON_RUN/";
    assertNotEquals("", nodes.run(left).out());
    nodes.succeeds("""
        kubectl apply -f - <<'END'
        apiVersion: v1
        kind: Pod
        metadata: {name: graceful}
        spec:
          nodeName: node2
          containers:
          - {name: c, image: busybox, volumeMounts: [{name: notes, mountPath: /notes}],
             lifecycle: {preStop: {exec: {command: [sh, -c, "echo hook >>/notes/stop"]}}},
             command: [sh, -c, "trap 'echo signal >>/notes/stop; exit' TERM; echo runs; sleep 3600 & wait"]}
          volumes: [{name: notes, hostPath: {path: /var/log/graceful, type: DirectoryOrCreate}}]
        END""");
    nodes.until("runs", "kubectl logs graceful");
    nodes.succeeds("./dev down");
    assertEquals("hook\nsignal", nodes.succeeds("cat $KEELSON_RUN/node2/log/graceful/stop").strip());
    assertEquals("", nodes.run(left).out());
    for (var made : List.of("/run/netns/" + name + "-hub", "$KEELSON_RUN/node2.pid")) {
      nodes.succeeds("./dev up & until [ -e " + made + " ]; do kill -0 $! || exit; sleep 0.01; done;"
          + " kill -9 $!; ./dev down");
      assertEquals("", nodes.run(left).out(), "after " + made);
    }
  }
}
