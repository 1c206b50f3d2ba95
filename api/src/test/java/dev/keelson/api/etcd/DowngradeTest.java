package dev.keelson.api.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.cluster.ClusterFormat;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DowngradeTest {
  private static final String CALL = "maintenance/downgrade";

  @Test
  void a_downgrade_holds_the_data_format_until_it_is_cancelled(@TempDir Path home) throws Exception {
    try (var member = JsonMember.start(home)) {
      member.expect("", CALL, "{'version':'three'}", "wrong downgrade target version format");
      member.expect("", CALL, "{'version':'3.5'}", "invalid downgrade target version");
      member.expect("", CALL, "{'action':'CANCEL'}", "no inflight downgrade job");
      member.expect("", CALL, "{'version':'3.6.12'}", "'version':'3.7'");
      member.expect("", CALL, "{'action':'ENABLE','version':'3.6'}", "'version':'3.7'");

      member.expect("", CALL, "{'version':'3.6'}", "cluster has a downgrade job in progress");
      member.expect("", "maintenance/status", "{}", "'storageVersion':'3.6.0'", "'targetVersion':'3.6.0'");
      assertEquals("{\"etcdserver\":\"3.7.1\",\"etcdcluster\":\"3.6.0\",\"storage\":\"3.6.0\"}",
          member.get(member.url() + "/version"));
      var format = member.running().format();
      assertTrue(format.require(ClusterFormat.THIRD).get().orElseThrow().contains("etcdctl downgrade cancel"));

      member.expect("", CALL, "{'action':'CANCEL'}", "'version':'3.7'");
      assertEquals(Optional.empty(), format.require(ClusterFormat.THIRD).get());
      member.expect("", CALL, "{'action':'ENABLE','version':'3.6'}", "invalid downgrade target", "data format 3");
    }
  }
}
