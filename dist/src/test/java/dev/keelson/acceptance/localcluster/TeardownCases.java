package dev.keelson.acceptance.localcluster;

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
  private final ThreeNodes nodes;

  TeardownCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  /** Late, because its node takes no pods for five minutes. */
  @Order(1)
  @Test
  void a_pod_that_fills_the_disk_goes_with_its_files() {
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
  void down_leaves_nothing_also_after_an_up_that_was_killed() {
    // All that the kernel has for the nodes is named after this machine's interface to them.
    var name = nodes.succeeds("ip -o route show $KEELSON_NETWORK.0.0/24 | cut -d' ' -f3").strip();
    var left = "{ ip netns list; ip -o link; ls -d /sys/fs/cgroup/* /sys/fs/cgroup/*/*; } | grep " + name
        + "; pgrep -af $KEELSON_RUN/";
    assertNotEquals("", nodes.run(left).out());
    nodes.succeeds("./dev down");
    assertEquals("", nodes.run(left).out());
    for (var made : List.of("/run/netns/" + name + "-hub", "$KEELSON_RUN/node2.pid")) {
      nodes.succeeds("./dev up & until [ -e " + made + " ]; do kill -0 $! || exit; sleep 0.01; done;"
          + " kill -9 $!; ./dev down");
      assertEquals("", nodes.run(left).out(), "after " + made);
    }
  }
}
