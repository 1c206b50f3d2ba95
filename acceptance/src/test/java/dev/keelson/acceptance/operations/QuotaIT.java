package dev.keelson.acceptance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Program;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The manual's way out of the alarm NOSPACE works without a defragmentation. */
@Tag("store")
final class QuotaIT {
  private static final long QUOTA_BYTES = 24 << 20;
  private static final String PUT = "head -c 750000 /dev/urandom | base64 -w0 | etcdctl put ";
  private static final String COMPACT =
      "etcdctl compact $(etcdctl get k -w fields | sed -n 's/\"Revision\" : //p') > /dev/null";

  @Test
  void writes_work_again_after_delete_compact_and_disarm() throws Exception {
    try (Cluster cluster = Cluster.start(Program.ours(), 1, "--quota-backend-bytes=" + QUOTA_BYTES)) {
      assertEquals("OK\n".repeat(30), run(cluster, "for i in $(seq 30); do " + PUT + "k; " + COMPACT + "; done"),
          "compacted history does not count");
      assertTrue(run(cluster, "for i in $(seq 100); do " + PUT + "k$i || break; done").contains("space exceeded"));
      String health = run(cluster, "$OURS/etcdctl endpoint health; echo $?");
      assertTrue(health.contains("is unhealthy: failed to commit proposal: Active Alarm(s): NOSPACE \n"), health);
      assertTrue(health.endsWith("Error: unhealthy cluster\n1\n"), health);
      assertTrue(run(cluster, "curl -s $ETCDCTL_ENDPOINTS/health").contains("ALARM NOSPACE"));

      assertTrue(run(cluster, "etcdctl del --prefix k; etcdctl alarm disarm; " + PUT + "k").contains("space exceeded"),
          "history counts");
      assertEquals("OK\n", run(cluster, COMPACT + "; etcdctl alarm disarm > /dev/null; " + PUT + "k"));
      assertTrue(run(cluster, "$OURS/etcdctl endpoint health").contains("is healthy"));
      String size = "du -sb " + cluster.members().getFirst().dataDirectory() + " 2> /dev/null | cut -f1";
      Await.until("state and log have shrunk", Duration.ofMinutes(2), cluster::logs,
          () -> Long.parseLong(run(cluster, size).strip()) < QUOTA_BYTES * 2 / 3);
    }
  }

  /** {@code etcdctl} is Debian's. */
  private static String run(Cluster cluster, String script) throws Exception {
    return Bash.run(script, cluster.home(), Map.of("ETCDCTL_API", "3", "ETCDCTL_ENDPOINTS", cluster.endpoints(),
        "ETCDCTL_DIAL_TIMEOUT", "60s", "ETCDCTL_COMMAND_TIMEOUT", "60s",
        "OURS", String.valueOf(Program.ours().executable().getParent())));
  }
}
