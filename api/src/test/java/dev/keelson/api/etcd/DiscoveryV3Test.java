package dev.keelson.api.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.member.Bootstrap;
import dev.keelson.api.etcd.member.DirectoryException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** New members find each other in the v3 keys of a running one. */
@Timeout(60)
class DiscoveryV3Test {
  private static Bootstrap register(String endpoints, String token, String name, int port) throws Exception {
    var request = Settings.read(List.of("--discovery-token=" + token, "--discovery-endpoints=" + endpoints), Map.of());
    var cluster = assertInstanceOf(Settings.Request.Start.class, request).settings().cluster();
    var urls = List.of("http://127.0.0.1:" + port);
    return new Bootstrap(name, urls, Map.of(name, urls), cluster.token())
        .register(cluster.discoveryCluster().orElseThrow());
  }

  private static void assertFails(String reason, Executable registration) {
    var failed = assertThrows(DirectoryException.class, registration);
    assertTrue(String.valueOf(failed.getMessage()).contains(reason), failed::toString);
  }

  @Test
  void the_first_members_form_the_cluster_and_a_further_one_is_refused(@TempDir Path home) throws Exception {
    try (var registry = JsonMember.start(home); var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var url = registry.url();
      assertFails("discovery: size key not found", () -> register(url, "t", "a", 1));
      var key = Base64.getEncoder().encodeToString("/_etcd/registry/t/_config/size".getBytes(StandardCharsets.UTF_8));
      registry.expect("", "kv/put", "{'key':'" + key + "','value':'Mg=='}", "revision"); // 2

      var first = threads.submit(() -> register(url, "t", "a", 1));
      var second = register(url, "t", "b", 2);

      assertEquals(Map.of("a", List.of("http://127.0.0.1:1"), "b", List.of("http://127.0.0.1:2")), second.peerUrls());
      assertEquals(second.identity().clusterId(), first.get().identity().clusterId());
      assertEquals(second, register(url, "t", "b", 2), "a member may start again");
      assertFails("discovery: cluster is full", () -> register(url, "t", "c", 3));
    }
  }
}
