package dev.keelson.acceptance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Program;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands of our etcdctl that need a newer server than the etcd with which {@code GoldenIT} compares. */
@Tag("store")
final class NewerCommandsIT {
  @Test
  void ranges_are_streamed_and_a_downgrade_is_validated(@TempDir Path home) throws Exception {
    try (var cluster = Cluster.start(Program.ours(), 1)) {
      var environment = Map.of("PATH", Program.ours().executable().getParent() + ":" + System.getenv("PATH"),
          "KEELSON_JAVA_HOME", System.getProperty("java.home"), "ETCDCTL_API", "3",
          "ETCDCTL_ENDPOINTS", cluster.member(0).endpoint(), "ETCDCTL_DIAL_TIMEOUT", "60s",
          "ETCDCTL_COMMAND_TIMEOUT", "60s");
      assertEquals("""
          OK
          a
          0123456789
          Error: rpc error: code = Unimplemented desc = RangeStream does not support custom sort orders
          exit 1
          Downgrade validate success, cluster version 3.7""", Bash.run("""
          etcdctl put a 0123456789
          etcdctl get a --stream
          etcdctl get a --stream --order=DESCEND || echo exit $?
          etcdctl downgrade validate 3.6
          """, home, environment).strip());
    }
  }
}
