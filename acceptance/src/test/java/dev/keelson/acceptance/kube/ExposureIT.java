package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What a running server shows to others on its machine and its network, as docs/operate/security.md says. */
@Tag("api")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ExposureIT {
  private static final Pattern LISTENING = Pattern.compile("127\\.0\\.0\\.1]?:(\\d+)");

  private final ApiProcess server = ApiProcess.startFromNothing();

  @AfterAll
  void stop() {
    server.close();
  }

  /** Those of the API, of etcd's clients and of other members. */
  @Test
  void three_ports_are_open() {
    var all = Command.run(List.of("ss", "-Hltnp"), Map.of(), Path.of("."), "").output();
    var ports = new TreeSet<String>();
    for (var line : all.lines().filter(line -> line.contains("pid=" + server.pid() + ",")).toList()) {
      var address = LISTENING.matcher(line);
      assertTrue(address.find(), line);
      ports.add(address.group(1));
    }
    assertEquals(3, ports.size(), all);
    assertTrue(ports.contains(Integer.toString(server.port())), all);
    assertTrue(ports.contains(Integer.toString(URI.create(server.storeUrl()).getPort())), all);
  }

  @Test
  void strangers_learn_versions_and_health() {
    var curl = new Curl(server);
    for (var path : List.of("/version", "/healthz", "/livez", "/readyz")) {
      Curl.expect("200", "", curl.as("", "GET", path, ""));
    }
    for (var path : List.of("/", "/api", "/apis", "/metrics", "/openapi/v2", "/api/v1/secrets", "/healthz/etcd/x",
        "//api/v1/secrets", "/./api/v1/secrets", "/version/../api/v1/secrets", "/api%2Fv1%2Fsecrets")) {
      Curl.expect("403", "", curl.as("", "GET", path, "", "--path-as-is"));
    }
  }

  @Test
  void other_accounts_read_neither_data_nor_keys() {
    assertEquals("", open("data"));
    assertEquals("", open("pki", "-type", "f", "!", "-name", "*.crt", "!", "-name", "*.pub"));
    assertEquals("pki/ca.crt\n", open("pki/ca.crt"), "certificates are for all");
    assertEquals("", open("admin.conf"));
  }

  /** What others may use there. The store removes files meanwhile, which only {@code find} can overlook. */
  private String open(String place, String... conditions) {
    var words = new ArrayList<>(List.of("find", place, "-ignore_readdir_race"));
    words.addAll(List.of(conditions));
    words.addAll(List.of("-perm", "/077"));
    return Command.run(words, Map.of(), server.kubeconfig().resolveSibling(""), "").output();
  }
}
