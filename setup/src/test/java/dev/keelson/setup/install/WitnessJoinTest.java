package dev.keelson.setup.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.Unit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code keelson join --as=witness} on a {@link FakeMachine}. */
final class WitnessJoinTest {
  private FakeMachine machine;
  private String ticket;

  @BeforeEach
  void createMachine(@TempDir Path directory) throws IOException {
    machine = new FakeMachine(directory.resolve("machine"), new FakeCluster(directory.resolve("cluster")));
    machine.cluster.settings.put(ConfigPlan.SERVICE_RANGE, "10.200.0.0/16");
    ticket = machine.cluster.ticket(JoinToken.forServers(new SecureRandom()));
  }

  private void refused(String expected, String... words) {
    machine.changes.clear();
    var message = String.valueOf(assertThrows(UserError.class, () -> machine.run(words)).getMessage());
    assertTrue(message.contains(expected), message);
    assertEquals(List.of(), machine.changes);
  }

  @Test
  void it_starts_only_the_server_and_can_be_repeated() throws Exception {
    assertTrue(machine.run("join", "--as=witness", "--node-name=w", ticket).contains("Witness w is a voting member"));
    assertEquals(Set.of(Unit.SERVER), machine.enabled);
    assertTrue(machine.config().flags(Program.SERVER).containsAll(List.of("--witness=true", "--name=w")));
    assertFalse(Files.exists(machine.layout.agentData()));
    machine.changes.clear();
    machine.run("join", "--as=witness", ticket);
    assertEquals(List.of(), machine.changes);
  }

  @Test
  void it_is_not_checked_for_what_pods_and_the_api_need() throws Exception {
    machine.run("join", "--as=witness", ticket);
    var printed = machine.run("check");
    assertTrue(printed.contains("as witness") && printed.endsWith("exit 0"), printed);
    assertFalse(printed.contains("containerd") || printed.contains("10250") || printed.contains("6443/tcp"), printed);
  }

  @Test
  void settings_that_it_would_ignore_are_refused() {
    for (var flag : List.of("--max-pods=5", "--tls-san=a", "--backup-interval=1h", "--api-virtual-address=10.0.0.9")) {
      refused(flag.replaceFirst("=.*", " does not apply to a witness"), "join", "--as=witness", flag, ticket);
    }
    refused("contradicts", "join", "--as=witness", "--witness=false", ticket);
    refused("contradicts", "init", "--witness=true");
  }

  @Test
  void a_witness_takes_no_other_role() throws Exception {
    machine.run("join", "--as=witness", ticket);
    refused("is a witness", "join", "--as=server", ticket);
    refused("is a witness", "join", ticket);
    refused("is a witness", "init");
    refused("is a witness", "restore");
  }

  @Test
  void a_node_does_not_become_a_witness() throws Exception {
    machine.run("join", ticket);
    refused("already a server or a node", "join", "--as=witness", ticket);
  }

  @Test
  void a_new_address_is_told_to_the_servers() throws Exception {
    machine.run("join", "--as=witness", ticket);
    machine.addresses = List.of("10.0.0.7");
    machine.defaultRoute = Optional.of("10.0.0.7");
    refused("must learn this witness's new address", "rejoin");
    machine.run("rejoin", ticket);
    assertTrue(machine.changes.contains("move member"));
    assertEquals(Optional.of("https://10.0.0.7:2380"), machine.config().server("listen-peer-urls"));
    assertEquals(Set.of(Unit.SERVER), machine.running.keySet());
  }
}
