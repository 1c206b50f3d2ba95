package dev.keelson.acceptance.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code keelson server} serves to other machines, accounts and containers on an http:// client URL. */
@Tag("store")
final class PlainClientUrlIT {
  private static final String URL = "http://198.18.0.1:2379";

  @TempDir Path home;

  @ParameterizedTest(name = "--insecure-client-urls={0}")
  @ValueSource(booleans = {false, true})
  void only_the_flag_lets_other_machines_bypass_the_permissions_of_kubernetes(boolean insecure) throws Exception {
    assumeTrue(Machines.arePossible(), "needs root, for network namespaces");
    try (var here = LinuxNamespaces.open(); var other = LinuxNamespaces.open()) {
      here.run("ip link add eth0 type veth peer name eth0 netns " + other.pid());
      here.run("ip addr add 198.18.0.1/24 dev eth0 && ip link set eth0 up");
      other.run("ip addr add 198.18.0.2/24 dev eth0 && ip link set eth0 up");
      var command = new ArrayList<>(here.commandPrefix());
      command.addAll(List.of(Program.keelson().toString(), "server", "--data-dir=" + home.resolve("data"),
          "--listen-client-urls=http://0.0.0.0:2379", "--advertise-client-urls=" + URL));
      if (insecure) {
        command.add("--insecure-client-urls");
      }
      var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(home.resolve("log").toFile());
      builder.environment().putAll(Program.SHORT_LIVED);
      var server = builder.start();
      try {
        Await.until("the server's own machine reads its objects", Duration.ofMinutes(3),
            () -> here.run("cat " + home.resolve("log")),
            () -> etcdctl(here, "get --keys-only /registry/namespaces/default").contains("/namespaces/default\n"));
        assertEquals("OK\n", etcdctl(other, "put /app/a 1"));
        assertTrue(etcdctl(other, "member list").contains("started"));
        for (var bypass : List.of("get --keys-only --prefix /", "put compact_rev_key 1", "user list",
            "snapshot save " + home.resolve("snapshot"), "member remove 1")) {
          var answer = etcdctl(other, bypass);
          assertEquals(!insecure, answer.contains("permission denied"), bypass + ": " + answer);
        }
        var hash = " curl -s -m 30 -o /dev/null -w %{http_code} -d {} http://127.0.0.1:2379/v3/maintenance/hash";
        for (var stranger : List.of("setpriv --reuid=65534", "unshare --pid --fork")) {
          assertEquals(insecure ? "200" : "403", here.run(stranger + hash), stranger);
        }
        assertEquals("200", here.run(hash));
        assertEquals("403", here.run(hash + " -H 'Origin: https://page.example'"));
        assertEquals("421", here.run(hash + " -H 'Host: page.example'"));
      } finally {
        server.destroyForcibly().waitFor();
      }
    }
  }

  private static String etcdctl(LinuxNamespaces from, String arguments) {
    return from.run("ETCDCTL_API=3 %s --endpoints=%s --dial-timeout=30s --command-timeout=30s %s || true"
        .formatted(Program.etcdctl(), URL, arguments));
  }
}
