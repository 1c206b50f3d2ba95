package dev.keelson.setup.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.join.JoinTicket;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.pki.EncryptionKeys;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.Unit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** init and join from their command lines, on a {@link FakeMachine}. */
final class InstallerTest {
  private final JoinToken serverToken = JoinToken.forServers(new SecureRandom());

  @TempDir
  Path directory;

  private FakeCluster cluster;
  private FakeMachine machine;
  private String serverTicket;
  private String nodeTicket;

  @BeforeEach
  void createMachine() throws IOException {
    cluster = new FakeCluster(directory.resolve("cluster"));
    machine = new FakeMachine(directory.resolve("machine"), cluster);
    serverTicket = cluster.ticket(serverToken);
    nodeTicket = cluster.ticket(JoinToken.forNodes(new SecureRandom()));
  }

  private static List<String> joinLines(String printed) {
    return printed.lines().map(String::strip).filter(line -> line.startsWith("sudo keelson join")).toList();
  }

  private static JoinToken token(String joinLine) {
    return JoinTicket.parse(joinLine.replaceFirst(".* ", "")).token();
  }

  private void operatorWrites(String name, String text) throws IOException {
    Files.createDirectories(machine.layout.dropIns());
    Files.writeString(machine.layout.configDirectory().resolve(name), text);
  }

  /** Asserts that the command fails with the text, and changes nothing. */
  private void refused(String expected, String... words) throws IOException {
    var before = machine.files();
    machine.changes.clear();
    var message = String.valueOf(assertThrows(UserError.class, () -> machine.run(words)).getMessage());
    assertTrue(message.contains(expected), message);
    assertFalse(message.contains(serverToken.secret()), message);
    assertEquals(List.of(), machine.changes);
    assertEquals(before, machine.files());
  }

  @Test
  void init_writes_the_configuration_starts_both_units_and_prints_valid_join_lines() throws Exception {
    var lines = joinLines(machine.run("init", "--node-labels=a=1,b=2", "--max-pods", "50", "--enable-v2=false"));

    var token = JoinToken.read(machine.layout.pki().resolve("server-token")).orElseThrow();
    assertEquals("""
        node-labels:
          - a=1
          - b=2
        max-pods: 50
        enable-v2: false
        node-name: m2
        node-ip: 10.0.0.2
        advertise-address: 10.0.0.2
        server:
          name: m2
          data-dir: ROOT/var/lib/keelson
          listen-peer-urls: https://10.0.0.2:2380
          initial-advertise-peer-urls: https://10.0.0.2:2380
          listen-client-urls: http://127.0.0.1:2379
          advertise-client-urls: http://127.0.0.1:2379
          failover: fast
          rebalance: true
          list-removed-versions: false
          protections:
            - append-only-backups
            - lock-out
            - node-names
            - device-pools
            - store-reserve
        agent:
          data-dir: ROOT/var/lib/keelson-agent
          join: TOKEN@https://10.0.0.2:6443
        """, machine.config().text().replaceAll("(?m)^#.*\n", "").replace(machine.layout.root().toString(), "ROOT")
        .replace(token.bearer(), "TOKEN"));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(machine.layout.config())));
    assertEquals(Set.of(Unit.SERVER, Unit.AGENT), machine.enabled);
    assertEquals(machine.enabled, machine.running.keySet());
    assertEquals("sudo keelson join --as=server " + token.text() + "@https://10.0.0.2:6443", lines.getFirst());
    assertTrue(lines.getLast().matches("sudo keelson join \\w{6}\\.\\w{16}@https://10.0.0.2:6443"), lines::toString);
    assertTrue(machine.accepts(token(lines.getLast())));
  }

  @Test
  void the_flags_of_kubelet_reach_the_agent_through_the_file() throws Exception {
    var flags = List.of("--register-with-taints=a.io/b=c:NoSchedule", "--eviction-soft=memory.available<1.5Gi",
        "--eviction-soft-grace-period=memory.available=1m30s", "--eviction-max-pod-grace-period=-1",
        "--eviction-minimum-reclaim=nodefs.available=5%", "--kube-reserved=cpu=100m", "--seccomp-default=true",
        "--resolv-conf=", "--container-log-max-size=1Mi", "--shutdown-grace-period=30s");
    machine.run(Stream.concat(Stream.of("join", nodeTicket), flags.stream()).toArray(String[]::new));
    assertEquals(flags, machine.config().flags(Program.AGENT).subList(0, flags.size()));

    var resolvers = Files.writeString(directory.resolve("resolv.conf"), "nameserver 10.0.0.53\n");
    machine.run("join", "--resolv-conf=" + Path.of("").toAbsolutePath().relativize(resolvers));
    assertEquals(Optional.of(resolvers.toString()), machine.config().agent("resolv-conf"));
  }

  @Test
  void init_again_changes_nothing_even_with_another_host_name_and_route() throws Exception {
    var first = joinLines(machine.run("init", "--max-pods=50"));
    machine.changes.clear();
    machine.hostName = "other";
    machine.addresses = List.of("10.0.0.2", "10.9.9.9");
    machine.defaultRoute = Optional.of("10.9.9.9");
    machine.listeners.put(6443, "keelson server (pid 1)");

    assertEquals(first, joinLines(machine.run("init")));
    assertEquals(first, joinLines(machine.run("init", "--max-pods=50")));
    assertEquals(List.of(), machine.changes);

    machine.running.clear();
    machine.listeners.clear();
    assertEquals(first, joinLines(machine.run("init")));
    assertEquals(List.of("start " + Unit.SERVER, "start " + Unit.AGENT), machine.changes);
  }

  @Test
  void an_existing_cluster_gets_fast_failover_only_from_the_flag() throws Exception {
    machine.run("init", "--failover=kubernetes");
    assertEquals(Optional.of("kubernetes"), machine.config().server("failover"));

    operatorWrites("config.yaml", machine.config().text().replace("failover: kubernetes\n", ""));
    machine.run("init");
    assertEquals(Optional.empty(), machine.config().server("failover"));

    refused("failover", "init", "--failover=quick");
    machine.run("init", "--failover=fast");
    assertEquals(Optional.of("fast"), machine.config().server("failover"));
    assertEquals(Optional.empty(), machine.config().server("rebalance"));
    machine.run("init", "--rebalance");
    assertEquals(Optional.of("true"), machine.config().server("rebalance"));
  }

  @Test
  void an_existing_cluster_hides_removed_versions_only_with_the_flag() throws Exception {
    machine.run("init");
    operatorWrites("config.yaml", machine.config().text().replace("  list-removed-versions: false\n", ""));
    machine.run("init");
    assertEquals(Optional.empty(), machine.config().server("list-removed-versions"));
    machine.run("init", "--list-removed-versions=false");
    assertEquals(Optional.of("false"), machine.config().server("list-removed-versions"));
  }

  @Test
  void a_joining_server_is_left_to_inherit_the_failover_mode() throws Exception {
    machine.run("join", "--as=server", serverTicket);
    assertEquals(Optional.empty(), machine.config().server("failover"));
  }

  @Test
  void only_a_new_cluster_gets_an_encryption_key() throws Exception {
    var file = machine.layout.pki().resolve(SharedKeyFiles.ENCRYPTION);
    machine.run("init");
    assertEquals("key-1", EncryptionKeys.parse(Files.readString(file)).orElseThrow().providers().getFirst().name());
    assertTrue(machine.changes.indexOf("write " + file.getFileName())
        < machine.changes.indexOf("start " + Unit.SERVER));

    Files.delete(file); // like a cluster of an earlier release
    machine.changes.clear();
    machine.run("init");
    assertEquals(List.of(), machine.changes);
  }

  @Test
  void init_again_replaces_only_an_expired_node_token() throws Exception {
    var first = joinLines(machine.run("init"));
    machine.advance(Duration.ofDays(2));
    var second = joinLines(machine.run("init"));
    assertEquals(first.getFirst(), second.getFirst());
    assertNotEquals(first.getLast(), second.getLast());
    assertTrue(machine.accepts(token(second.getLast())));
  }

  @Test
  void a_changed_setting_restarts_only_its_program() throws Exception {
    machine.run("init");
    machine.changes.clear();
    machine.run("init", "--max-pods=7");
    assertEquals(List.of("stop " + Unit.AGENT, "write config.yaml", "write settings.sha256", "start " + Unit.AGENT),
        machine.changes);

    operatorWrites("config.yaml.d/a.yaml", "anonymous-auth: true\n");
    machine.changes.clear();
    machine.run("init");
    assertEquals(List.of("stop " + Unit.SERVER), machine.changes.stream().filter(c -> c.startsWith("stop")).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"init", "server", "node", "changed", "promoted"})
  void a_command_that_was_killed_after_any_change_finishes_when_it_is_run_again(String scenario) throws Exception {
    String[] words = switch (scenario) {
      case "init" -> new String[] {"init"};
      case "changed" -> new String[] {"init", "--max-pods=7", "--anonymous-auth"};
      case "node" -> new String[] {"join", nodeTicket};
      default -> new String[] {"join", "--as=server", serverTicket};
    };
    int kills = 0;
    for (boolean killed = true; killed; kills++) {
      machine = new FakeMachine(directory.resolve("machine" + kills), cluster);
      if (scenario.equals("changed") || scenario.equals("promoted")) {
        machine.run(scenario.equals("changed") ? new String[] {"init"} : new String[] {"join", nodeTicket});
      }
      machine.changesUntilKill = kills + 1;
      try {
        machine.run(words);
        killed = false;
      } catch (FakeMachine.Killed _) {
        assertFinishes(words);
      }
    }
    assertTrue(kills > 4, "kills: " + kills);
  }

  private void assertFinishes(String[] words) throws IOException, InterruptedException {
    var tokenFile = machine.layout.pki().resolve("server-token");
    var token = JoinToken.read(tokenFile);
    var lines = joinLines(machine.run(words));

    assertEquals(token.or(() -> lines.stream().findFirst().map(InstallerTest::token)), JoinToken.read(tokenFile));
    assertTrue(lines.stream().map(InstallerTest::token).allMatch(machine::accepts));
    assertEquals(machine.enabled, machine.running.keySet());
    assertEquals(machine.config().flags(Program.AGENT), machine.running.get(Unit.AGENT));
    if (!List.of(words).contains(nodeTicket)) {
      assertEquals(machine.config().flags(Program.SERVER), machine.running.get(Unit.SERVER));
    }
    machine.changes.clear();
    machine.run(words);
    assertEquals(List.of(), machine.changes);
  }

  @Test
  void without_systemd_it_writes_everything_and_prints_the_commands() throws Exception {
    machine.hasSystemd = false;
    var printed = machine.run("init");
    assertTrue(printed.contains("sudo keelson server --config=" + machine.layout.config()), printed);
    assertTrue(printed.contains("sudo keelson agent --config=" + machine.layout.config()), printed);
    assertEquals(Map.of(), machine.running);
    assertEquals(joinLines(printed), joinLines(machine.run("init")));

    machine.start(Unit.SERVER);
    machine.listeners.put(6443, "keelson server (pid 1)");
    assertTrue(joinLines(printed).stream().map(InstallerTest::token).allMatch(machine::accepts));
    assertEquals(joinLines(printed), joinLines(machine.run("init")));
  }

  @Test
  void the_operators_settings_are_kept_and_completed() throws Exception {
    var text = "# Ours.\nnode-name: web\nserver:\n    listen-client-urls: http://127.0.0.1:12379 # beside etcd\n";
    operatorWrites("config.yaml", text);
    operatorWrites("config.yaml.d/a.yaml", "secure-port: 7443\nlisten-peer-urls: https://0.0.0.0:12380\n");
    machine.listeners.put(2379, "etcd (pid 7)");
    refused("--node-name differs from the value in " + machine.layout.config() + ", line 2", "init", "--node-name=a");
    refused("a.yaml, line 1", "init", "--secure-port=1");

    var printed = machine.run("init", "--node-name=web", "--secure-port=7443");
    var config = machine.config();
    assertTrue(config.text().lines().toList().containsAll(text.lines().toList()), config.text());
    assertEquals(Optional.of("web"), config.server("name"));
    assertEquals(Optional.of("http://127.0.0.1:12379"), config.server("advertise-client-urls"));
    assertEquals(Optional.of("https://10.0.0.2:12380"), config.server("initial-advertise-peer-urls"));
    assertTrue(joinLines(printed).getFirst().endsWith("@https://10.0.0.2:7443"), printed);
  }

  @Test
  void before_there_is_data_a_corrected_flag_also_changes_what_was_derived_from_it() throws Exception {
    machine.hasSystemd = false;
    machine.addresses = List.of("10.0.0.2", "fd00::2");
    machine.run("init", "--service-cluster-ip-range=10.43.0.0/16");
    assertEquals(Optional.of("10.43.0.10"), machine.config().agent("cluster-dns"));

    machine.run("init", "--node-name=b", "--node-ip=fd00::2", "--service-cluster-ip-range=10.44.0.0/16");
    var config = machine.config();
    assertEquals(Optional.of("b"), config.server("name"));
    assertEquals(Optional.of("10.44.0.10"), config.agent("cluster-dns"));
    assertEquals(Optional.of("https://[fd00::2]:2380"), config.server("listen-peer-urls"));
    assertFalse(config.text().contains("10.0.0.2"), config.text());
  }

  @Test
  void names_addresses_ranges_and_directories_cannot_change_later() throws Exception {
    machine.addresses = List.of("10.0.0.2", "10.0.0.3");
    machine.run("init");
    for (var flag : List.of("--node-name=b", "--node-ip=10.0.0.3", "--advertise-address=10.0.0.3",
        "--cluster-cidr=10.42.0.0/16", "--data-dir=" + directory.resolve("elsewhere"))) {
      refused("keelson reset", "init", flag);
    }
  }

  @Test
  void the_address_is_that_of_the_route_to_the_cluster_or_the_only_one() throws Exception {
    machine.defaultRoute = Optional.empty();
    machine.addresses = List.of();
    refused("no address but loopback", "init");
    machine.addresses = List.of("10.0.0.2", "10.0.1.2");
    refused("several addresses (10.0.0.2, 10.0.1.2): choose one with --node-ip", "init");
    refused("10.0.0.9 is not an address of this machine", "init", "--advertise-address=10.0.0.9");
    machine.defaultRoute = Optional.of("10.0.0.2");
    machine.clusterRoute = Optional.of("10.0.1.2");
    machine.run("join", nodeTicket);
    assertEquals(Optional.of("10.0.1.2"), machine.config().agent("node-ip"));

    machine = new FakeMachine(directory.resolve("alone"), cluster);
    machine.defaultRoute = Optional.empty();
    machine.addresses = List.of("fd00::2", "10.0.0.5");
    machine.run("init");
    assertEquals(Optional.of("10.0.0.5"), machine.config().server("advertise-address"));
  }

  @Test
  void a_virtual_address_is_in_the_join_lines_and_is_checked_only_once() throws Exception {
    var lines = joinLines(machine.run("init", "--api-virtual-address=10.0.0.100"));
    assertTrue(lines.stream().allMatch(line -> line.endsWith("@https://10.0.0.100:6443")), lines::toString);
    assertTrue(machine.config().agent("join").orElseThrow().endsWith("@https://10.0.0.2:6443"));
    assertEquals(lines, joinLines(machine.run("init", "--api-virtual-address=10.0.0.100")));
    refused("10.0.0.101 is in use", "init", "--api-virtual-address=10.0.0.101");
  }

  @Test
  void behind_nat_peers_use_the_nodes_address() throws Exception {
    var printed = machine.run("init", "--node-ip=10.0.0.2", "--advertise-address=192.0.2.7");
    assertTrue(joinLines(printed).getLast().endsWith("@https://192.0.2.7:6443"), printed);
    assertEquals(Optional.of("https://10.0.0.2:2380"), machine.config().server("listen-peer-urls"));
  }

  @Test
  void an_unfit_machine_is_left_as_it_is() throws Exception {
    machine.root = false;
    refused("sudo", "init");
    machine.root = true;
    machine.hostName = "My_Box";
    refused("--node-name=NAME", "init");
    machine.hostName = "m2";
    machine.hasUnits = false;
    machine.missingPrograms.addAll(List.of("nft", "containerd"));
    machine.delete("usr/lib/cni/portmap");
    machine.listeners.put(2379, "etcd (pid 7)");
    refused("keelson-server.service is missing", "init");
    refused("apt install containerd containernetworking-plugins nftables", "init");
    refused("port 2379 is in use by etcd (pid 7)", "init");
    Files.writeString(machine.layout.root().resolve("var"), "");
    refused("/var is not a directory", "join", nodeTicket);
  }

  @Test
  void bad_flags_and_files_change_nothing() throws Exception {
    refused("command line: invalid value \"x\" for \"max-pods\"", "init", "--max-pods=x");
    refused("give an IP address", "init", "--node-ip=m2");
    refused("expected one of", "init", "--log-level=loud");
    refused("command line: --register-with-taints: invalid taint", "init", "--register-with-taints=a=b");
    refused("has no grace period", "join", nodeTicket, "--eviction-soft=memory.available<1Gi");
    refused("must be less than --image-gc-high-threshold", "init", "--image-gc-high-threshold=50");
    refused("cannot be longer", "init", "--shutdown-grace-period-critical-pods=2m");
    refused("missing", "init", "--containerd-config-dir=" + directory.resolve("missing"));
    refused("missing.yaml", "init", "--encryption-provider-config=" + directory.resolve("missing.yaml"));
    refused("overlaps", "init", "--cluster-cidr=10.96.0.0/16");
    refused("needs a value for --oidc-client-id", "init", "--oidc-issuer-url=https://login.example.com");
    refused("at least 16 addresses", "init", "--service-cluster-ip-range=10.43.0.0/29");
    refused("for --timeout", "init", "--timeout=soon");
    refused("--secure-port applies only to servers", "join", nodeTicket, "--secure-port=1");
    refused("--as takes node, server or witness", "join", "--as", serverTicket);
    refused("give the cluster to join", "join");
    refused("malformed", "join", serverTicket.substring(1));
    refused("node token, which cannot add a server", "join", "--as=server", nodeTicket);
    refused("unknown", "join", "abcdef.0123456789abcdef@https://10.0.0.1:6443");
    operatorWrites("config.yaml", "port: 1\nserver:\n  snapshot-count: many\n");
    refused("config.yaml, line 3: invalid value", "init");
  }

  @Test
  void a_node_stores_only_the_node_part_of_a_server_token_and_takes_the_clusters_dns() throws Exception {
    cluster.settings.put("service-cluster-ip-range", "10.43.0.0/16");
    machine.run("join", serverTicket);
    assertEquals(Optional.of(serverToken.bearer() + "@https://10.0.0.1:6443"), machine.config().agent("join"));
    assertFalse(machine.files().toString().contains(serverToken.key().orElseThrow()));
    assertEquals(Optional.of("10.43.0.10"), machine.config().agent("cluster-dns"));
    assertEquals(Set.of(Unit.AGENT), machine.running.keySet());
    assertFalse(Files.exists(machine.layout.serverData()));
  }

  @Test
  void a_node_repeats_its_join_with_an_expired_token_and_takes_a_new_one() throws Exception {
    machine.run("join", nodeTicket);
    machine.advance(Duration.ofDays(2));
    machine.changes.clear();
    machine.run("join", nodeTicket);
    machine.run("join");
    assertEquals(List.of(), machine.changes);

    var moved = serverToken.bearer() + "@https://10.0.0.9:6443";
    machine.run("join", moved);
    assertTrue(machine.running.getOrDefault(Unit.AGENT, List.of()).contains("--join=" + moved));
  }

  @Test
  void a_node_becomes_a_server_whose_agent_joins_through_it() throws Exception {
    machine.run("join", nodeTicket);
    machine.run("join", "--as=server", serverTicket);
    assertEquals(Optional.of(serverTicket), machine.config().server("join"));
    assertEquals(Optional.of(serverToken.bearer() + "@https://10.0.0.2:6443"), machine.config().agent("join"));

    machine.changes.clear();
    machine.run("join", "--as=server", serverTicket.replace("10.0.0.1", "10.0.0.3"));
    assertEquals(List.of(), machine.changes);
    refused("already a server", "join", nodeTicket);
  }

  @Test
  void a_joining_server_must_not_differ_from_the_cluster() throws Exception {
    cluster.settings.put("cluster-cidr", "10.42.0.0/16");
    refused("but \"10.42.0.0/16\" in the cluster", "join", "--as=server", serverTicket, "--cluster-cidr=10.1.0.0/16");
    assertTrue(machine.run("join", "--as=server", serverTicket, "--cluster-cidr=10.42.0.0/16").contains("voting"));
  }

  @Test
  void the_ticket_may_be_in_the_operators_file() throws Exception {
    operatorWrites("config.yaml", "join: " + serverTicket + "\n");
    refused("keelson join", "init");
    machine.run("join", "--as=server");
    assertEquals(Optional.of(serverTicket), machine.config().server("join"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"init", "server", "node"})
  void a_machine_does_not_change_its_cluster_without_a_reset(String role) throws Exception {
    switch (role) {
      case "init" -> machine.run("init");
      case "server" -> machine.run("join", "--as=server", serverTicket);
      default -> machine.run("join", nodeTicket);
    }
    if (!role.equals("init")) {
      refused("keelson reset", "init");
    }
    machine.cluster = new FakeCluster(directory.resolve("other"));
    var other = machine.cluster.ticket(JoinToken.forServers(new SecureRandom()));
    refused("keelson reset", "join", other);
    refused("keelson reset", "join", "--as=server", other);
  }

  @Test
  void data_of_a_server_that_was_started_by_hand_and_a_removed_machine_are_refused() throws Exception {
    Files.createDirectories(machine.layout.serverData().resolve("member"));
    refused("started by hand", "init");
    Files.writeString(Files.createDirectories(machine.layout.agentData()).resolve("removed"), "");
    refused("was removed from its cluster", "join", nodeTicket);
  }

  @Test
  void a_name_is_taken_unless_its_node_has_this_address() throws Exception {
    cluster.nodes.put("m2", List.of("10.0.0.77"));
    refused("already has a node named m2 (10.0.0.77)", "join", nodeTicket);
    cluster.nodes.put("m2", List.of("10.0.0.2"));
    assertTrue(machine.run("join", nodeTicket).contains("Node m2 is Ready"));
  }

  @Test
  void a_protected_name_needs_a_token_that_was_made_for_it() throws Exception {
    cluster.settings.put("protections", "lock-out,node-names");
    cluster.nodes.put("m2", List.of("10.0.0.2"));
    refused("keelson token --node=m2", "join", nodeTicket);
    cluster.nodes.put("m2", List.of("10.0.0.77"));
    cluster.nodeOfToken = Optional.of("m2");
    assertTrue(machine.run("join", nodeTicket).contains("Node m2 is Ready"));
  }

  @Test
  void a_unit_that_keeps_failing_ends_the_wait_with_its_own_error() throws Exception {
    machine.failing.put(Unit.SERVER, List.of("{\"level\":\"error\",\"msg\":\"the disk is full\"}",
        "{\"level\":\"info\",\"msg\":\"closed\"}"));
    var message = String.valueOf(assertThrows(UserError.class, () -> machine.run("init")).getMessage());
    assertTrue(message.startsWith("keelson-server.service failed: the disk is full"), message);
    assertTrue(machine.elapsed().toSeconds() < 10);

    machine.failing.clear();
    machine.failing.put(Unit.AGENT, List.of("keelson agent: no cgroups", "\tat Main"));
    message = String.valueOf(assertThrows(UserError.class, () -> machine.run("init")).getMessage());
    assertTrue(message.startsWith("keelson-agent.service failed: no cgroups"), message);
  }

  @Test
  void an_agent_that_exits_before_the_server_has_registered_its_token_does_not_fail_init() throws Exception {
    machine.tokensRegistered = Duration.ofSeconds(40);

    var printed = machine.run("init");

    assertTrue(printed.contains("Still waiting for the server: no token"), printed);
    assertTrue(printed.contains("Node m2 is Ready"), printed);
  }

  @Test
  void the_wait_ends_when_only_the_users_pod_network_is_missing() throws Exception {
    machine.becomesReady = false;
    machine.notReady = Readiness.NO_POD_NETWORK;
    var printed = machine.run("init", "--pod-network=none", "--disable=coredns,servicelb", "--disable-kube-proxy");
    assertTrue(printed.contains("becomes Ready when a pod network"), printed);
    assertTrue(machine.config().flags(Program.SERVER).containsAll(
        List.of("--pod-network=none", "--disable=coredns", "--disable=servicelb", "--disable-kube-proxy=true")));
  }

  @Test
  void the_timeout_says_what_is_missing() {
    machine.becomesReady = false;
    var message = String.valueOf(
        assertThrows(UserError.class, () -> machine.run("join", nodeTicket, "--timeout=90s")).getMessage());
    assertTrue(message.startsWith("timed out after 1m30s waiting for node m2: the runtime is down"), message);
  }

  @Test
  void init_again_is_not_stopped_by_an_empty_node_token_or_kubeconfig() throws Exception {
    machine.run("init");
    Files.writeString(machine.layout.pki().resolve("node-token"), "");
    Files.writeString(machine.layout.adminKubeconfig(), "");
    Files.copy(directory.resolve("cluster/ca.crt"), machine.layout.pki().resolve("ca.crt"));
    assertTrue(machine.accepts(token(joinLines(machine.run("init")).getLast())));
  }

  @Test
  void a_reminder_shows_only_what_was_logged_since_the_last_one() throws Exception {
    machine.tokensRegistered = Duration.ofSeconds(100);
    machine.journal.put(machine.now().plusSeconds(10),
        "{\"level\":\"info\",\"msg\":\"Waiting to join\",\"reason\":\"busy\"}");
    var reminders = machine.run("init").lines().filter(line -> line.contains("Still waiting"))
        .map(line -> line.contains("Waiting to join: busy")).toList();
    assertEquals(List.of(true, false, false), reminders);
  }

  @Test
  void init_creates_no_cluster_with_a_clock_that_was_never_set() {
    machine.advance(Duration.ofSeconds(-machine.now().getEpochSecond()));
    var refused = assertThrows(UserError.class, () -> machine.run("init"));
    assertTrue(String.valueOf(refused.getMessage()).contains("clock says 1970-01-01"), refused::getMessage);
    assertFalse(Files.exists(machine.layout.config()));
  }
}
