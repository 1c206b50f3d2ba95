package dev.keelson.acceptance.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.acceptance.cluster.Program;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How members reach each other: by unix sockets, by names whose addresses change, and not with a wrong certificate. */
@Tag("store")
final class PeersIT {
  private static final Path SCRIPT = Path.of("src", "test", "resources", "peers.sh").toAbsolutePath();

  @TempDir Path home;

  @ParameterizedTest
  @ValueSource(strings = {"plain_sockets", "secure_sockets"})
  void a_member_joins_and_restarts_with_unix_sockets_as_peer_urls(String scenario) {
    assertEquals("3\n", play(List.of(), scenario));
  }

  @Test
  void a_certificate_with_a_wrong_name_gets_the_log_lines_of_etcd() {
    assertEquals("""
        {"level":"warn","msg":"rejected connection on peer endpoint","remote-addr":"@","server-name":"",\
        "ip-addresses":[],"dns-names":["localhost","*.bad.test"],"error":"client certificate authentication failed"}
        {"level":"warn","msg":"failed to reach the peer URL","address":"unixs://localhost:1",\
        "error":"remote error: tls: bad certificate"}
        {"level":"warn","msg":"rejected connection on client endpoint","remote-addr":"@","server-name":"localhost",\
        "ip-addresses":[],"dns-names":["localhost","*.bad.test"],"error":"client certificate authentication failed"}
        """, play(List.of(), "refused"));
  }

  @Test
  void a_member_is_found_under_its_name_at_a_new_address() {
    assumeTrue(Machines.arePossible(), "needs root, for network namespaces");
    try (var network = LinuxNamespaces.open()) {
      assertEquals("the gateway finds it at once\nthe member and the API server find it\n",
          play(network.commandPrefix(), "moved"));
    }
  }

  private String play(List<String> prefix, String scenario) {
    var command = new ArrayList<>(prefix);
    command.addAll(List.of("env", "--chdir=" + home, "etcd=" + Program.ours().executable(),
        "etcdctl=" + Program.etcdctlUnderTest(), "keelson=" + Program.keelson()));
    Program.SHORT_LIVED.forEach((name, value) -> command.add(name + "=" + value));
    command.addAll(List.of("bash", SCRIPT.toString(), scenario));
    return LinuxNamespaces.run(command);
  }
}
