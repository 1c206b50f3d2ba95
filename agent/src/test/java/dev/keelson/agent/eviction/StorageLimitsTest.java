package dev.keelson.agent.eviction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.cgroup.Pods;
import dev.keelson.agent.linux.Footprint;
import dev.keelson.agent.stats.PodDiskUsage;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class StorageLimitsTest {
  private static final String LIMIT = "{'limits': {'ephemeral-storage': '2Ki'}}";

  private static Optional<String> excess(long first, long second, long volume) {
    var written = Map.of("c0", new Footprint(first, 1), "c1", new Footprint(second, 1));
    return StorageLimits.excess(Pods.of("p", LIMIT, LIMIT), new PodDiskUsage(written, new Footprint(volume, 1)));
  }

  @Test
  void containers_may_write_so_much() {
    assertEquals(Optional.empty(), excess(2_048, 1_024, 1_024));
    assertEquals(Optional.of("Pod ephemeral local storage usage exceeds the total limit of containers 4Ki. "),
        excess(2_048, 1_025, 1_024));
    assertEquals(Optional.of("Container c0 exceeded its local ephemeral storage limit \"2Ki\". "), excess(2_049, 0, 0));
  }

  @Test
  void files_are_counted_only_where_there_is_a_limit() {
    assertTrue(StorageLimits.applyTo(Pods.of("p", LIMIT)));
    assertFalse(StorageLimits.applyTo(Pods.of("p", "{'limits': {'memory': '1Gi'}}")));
  }
}
