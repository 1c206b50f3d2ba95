package dev.keelson.setup.install;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.keelson.agent.node.StoredRegistration;
import dev.keelson.api.etcd.RunningMember;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.api.etcd.offline.DataDirectoryCopy;
import dev.keelson.api.etcd.offline.Successor;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.operations.backup.file.BackupSecret;
import dev.keelson.orchestrator.operations.backup.file.BackupWriter;
import dev.keelson.orchestrator.operations.backup.file.Contents;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.setup.check.Probe;
import dev.keelson.setup.machine.Unit;
import dev.keelson.store.CommitListeners;
import dev.keelson.store.Store;
import dev.keelson.store.StoreDump;
import dev.keelson.store.StoreSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** restore, rejoin, and the join of a former server, on a {@link FakeMachine} with a real store. */
@Timeout(300)
final class RecoveryTest {
  private static final String LEASE = "/registry/leases/kube-system/kube-scheduler";
  private static final String CONFIG = """
      node-name: m1
      node-ip: 10.0.0.1
      server:
        listen-peer-urls: https://10.0.0.1:2380
        service-cluster-ip-range: 10.200.0.0/16
      """;

  @TempDir
  static Path shared;

  private static byte[] dump = {};

  private final JoinToken token = JoinToken.forServers(new SecureRandom());

  @TempDir
  Path directory;

  private FakeCluster cluster;
  private FakeMachine machine;
  private String backup;
  private String tokenFlag;

  /** A member that has run, and the state that a backup would have of it. */
  @BeforeAll
  static void createMember() throws Exception {
    try (var member = start(shared.resolve("lost"))) {
      for (var key : List.of("colour", LEASE, "/registry/minions/m2")) {
        member.kv().put(key.getBytes(StandardCharsets.UTF_8),
            "{\"metadata\":{\"uid\":\"uid-of-m2\"}}".getBytes(StandardCharsets.UTF_8), 0, 0).get();
      }
    }
    var copy = new Successor(shared.resolve("copy"));
    copy.copyFrom(shared.resolve("lost"), Optional.empty());
    var out = new ByteArrayOutputStream();
    try (var store = Store.open(copy.store(), StoreSettings.DEFAULT, new CommitListeners()); var view = store.view()) {
      StoreDump.write(view, out);
    }
    dump = out.toByteArray();
  }

  private static RunningMember start(Path data, String... flags) throws Exception {
    var words = new ArrayList<>(List.of("--data-dir=" + data, "--listen-peer-urls=http://127.0.0.1:0",
        "--listen-client-urls=http://127.0.0.1:0", "--advertise-client-urls=http://127.0.0.1:2379"));
    words.addAll(List.of(flags));
    var request = Settings.read(words, Map.of(), _ -> Map.of());
    var member = RunningMember.start(((Settings.Request.Start) request).settings(), (_, _) -> { });
    member.ready().get();
    return member;
  }

  @BeforeEach
  void createMachine() throws IOException {
    cluster = new FakeCluster(directory.resolve("cluster"));
    machine = new FakeMachine(directory.resolve("machine"), cluster);
    backup = backup(CONFIG);
    tokenFlag = "--token-file=" + Files.writeString(directory.resolve("token"), token.text());
  }

  private String backup(String config) throws IOException {
    return backup(config, BackupSecret.ofToken(token), Map.of());
  }

  private String backup(String config, BackupSecret secret, Map<String, String> named) throws IOException {
    var file = Files.createTempFile(directory, "backup", "");
    var keys = new HashMap<>(SharedKeyFiles.read(directory.resolve("cluster")));
    keys.put(JoinToken.SERVER_FILE, token.text() + "\n");
    try (var out = Files.newOutputStream(file)) {
      BackupWriter.write(out,
          new Manifest("c", "1", FakeCluster.START.toString(), 4, "1", "m1", "manual", secret.tokenId(), 0, 0), secret,
          new Contents(keys, Map.of("config.yaml", config), named), body -> body.write(dump));
    }
    return file.toString();
  }

  /** Makes the machine a server that has joined, with the data of {@link #createMember}. Returns its member's id. */
  private String joinAsServer() throws Exception {
    machine.run("join", "--as=server", machine.cluster.ticket(token));
    var data = machine.layout.serverData();
    Files.delete(data.resolve("member"));
    new DataDirectoryCopy(data, Optional.empty()).copyFrom(shared.resolve("lost"), Optional.empty());
    Files.writeString(machine.layout.pki().resolve("server-token"), token.text());
    var id = files().memberId().orElseThrow();
    machine.cluster.members.putAll(Map.of(id, List.of("https://10.0.0.2:2380"), "a", List.of(), "b", List.of()));
    return id;
  }

  private MachineFiles files() {
    return MachineFiles.of(machine.layout, machine.config());
  }

  private void refused(String expected, String... words) throws IOException {
    var before = machine.files();
    before.keySet().removeIf(path -> Files.isDirectory(path) && path.toString().matches(".*/var(/lib)?"));
    machine.changes.clear();
    var message = String.valueOf(assertThrows(UserError.class, () -> machine.run(words)).getMessage());
    assertTrue(message.contains(expected) && !message.contains("\n"), message);
    assertEquals(List.of(), machine.changes);
    var after = machine.files();
    after.keySet().removeIf(path -> Files.isDirectory(path) && path.toString().matches(".*/var(/lib)?"));
    assertEquals(before, after);
  }

  private List<Path> replacedMembers() throws IOException {
    return machine.files().keySet().stream().filter(path -> path.toString().matches(".*/replaced-.*/member/identity"))
        .toList();
  }

  private void assertRestored() throws IOException {
    var member = new Successor(machine.layout.serverData());
    assertTrue(member.awaitsStart() && member.get("colour").isPresent() && member.get(LEASE).isEmpty());
    assertEquals(Optional.empty(), machine.config().server("join"));
    assertEquals(Set.of(Unit.SERVER, Unit.AGENT), machine.enabled);
    assertEquals(machine.enabled, machine.running.keySet());
    assertFalse(Files.exists(machine.layout.serverData().resolve("restoring")));
  }

  private void changeAddress() {
    machine.addresses = List.of("10.0.0.20");
    machine.defaultRoute = Optional.of("10.0.0.20");
  }

  @Test
  void a_new_machine_gets_the_store_keys_and_settings_with_its_own_name_and_address() throws Exception {
    var printed = machine.run("restore", backup, tokenFlag);

    assertRestored();
    assertTrue(printed.contains("join --as=server " + token.text() + "@https://10.0.0.2:6443"), printed);
    assertEquals(SharedKeyFiles.read(directory.resolve("cluster")), SharedKeyFiles.read(machine.layout.pki()));
    assertEquals(Optional.of("10.200.0.0/16"), machine.config().server("service-cluster-ip-range"));
    assertEquals(Optional.of("10.200.0.10"), machine.config().agent("cluster-dns"));
    assertFalse(machine.config().text().matches("(?s).*\\b(m1|10\\.0\\.0\\.1)\\b.*"), machine.config().text());
    try (var member = start(machine.layout.serverData())) {
      assertEquals(List.of(List.of("https://10.0.0.2:2380")),
          member.members().list().get().stream().map(LocalMember::peerUrls).toList());
    }
  }

  @Test
  void a_passphrase_restores_the_token_and_the_files_that_settings_name() throws Exception {
    var typed = Files.writeString(directory.resolve("typed"), "open sesame\r\n");
    var passphrase = machine.layout.configDirectory().resolve("passphrase");
    var users = Files.writeString(directory.resolve("users.csv"), "newer");
    var file = backup("backup-passphrase-file: " + passphrase + "\ntoken-auth-file: " + users + "\n",
        BackupSecret.ofPassphraseFile(typed), Map.of(passphrase.toString(), "open sesame", users.toString(), "older"));
    refused("give it with --passphrase-file", "restore", file);
    refused("the passphrase does not open", "restore", file, "--passphrase-file=" + users);

    var printed = machine.run("restore", file, "--passphrase-file=" + typed);
    assertRestored();
    assertTrue(printed.contains("join --as=server " + token.text() + "@"), printed);
    assertEquals(Optional.of(token), JoinToken.read(files().serverToken()));
    assertEquals(List.of("open sesame", "newer"), List.of(Files.readString(passphrase), Files.readString(users)));
    machine.run("restore", file);
    assertEquals(1, replacedMembers().size());
  }

  @Test
  void a_backup_from_before_a_rotation_needs_its_token_and_brings_its_keys_back() throws Exception {
    joinAsServer();
    var pki = machine.layout.pki();
    JoinToken.forServers(new SecureRandom()).write(files().serverToken());
    SharedKeyFiles.change(pki, Map.of(SharedKeyFiles.ENCRYPTION, "newer", SharedKeyFiles.GENERATION, "7"));
    refused("begins with \"" + token.id() + ".\"", "restore", backup);

    var printed = machine.run("restore", backup, tokenFlag);
    assertTrue(printed.contains("server token becomes valid again"), printed);
    assertEquals(SharedKeyFiles.read(directory.resolve("cluster")), SharedKeyFiles.read(pki));
    var aside = replacedMembers().getFirst().resolveSibling("../pki").normalize();
    assertEquals("newer", Files.readString(aside.resolve(SharedKeyFiles.ENCRYPTION)));
  }

  @Test
  void the_operators_own_encryption_keys_must_be_those_of_the_backup() throws Exception {
    var keys = Files.writeString(directory.resolve("keys.yaml"), "key 2");
    var file = backup("encryption-provider-config: " + keys + "\n", BackupSecret.ofToken(token),
        Map.of(keys.toString(), "key 1"));
    refused("has changed since the backup", "restore", file, tokenFlag);
    machine.run("restore", file, tokenFlag, "--encryption-provider-config=" + keys);
    assertEquals("key 2", Files.readString(keys));
    Files.delete(keys);
    machine.run("restore", file);
    assertEquals("key 1", Files.readString(keys));
  }

  @Test
  void encryption_keys_that_were_set_after_the_backup_need_their_flag() throws Exception {
    var flag = "--encryption-provider-config=" + Files.writeString(directory.resolve("keys.yaml"), "key 1");
    machine.run("restore", backup, tokenFlag, flag);
    refused("was not in use at the backup", "restore", backup);
  }

  @Test
  void a_backup_waits_for_an_interrupted_restore_from_own_data() throws Exception {
    joinAsServer();
    var staging = new Staging(machine.layout.serverData());
    Files.createDirectories(staging.member());
    staging.begin("");
    refused("finish it with \"keelson restore\"", "restore", backup);
  }

  @Test
  void a_backup_is_downloaded_with_flags_that_do_not_become_settings() throws Exception {
    var content = Files.readAllBytes(Path.of(backup));
    var s3 = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/b/x", exchange -> {
      try (exchange) {
        exchange.sendResponseHeaders(200, content.length);
        exchange.getResponseBody().write(content);
      }
    });
    s3.start();
    try {
      var endpoint = "--backup-s3-endpoint=http://127.0.0.1:" + s3.getAddress().getPort();
      var credentials = "--backup-s3-credentials-file="
          + Files.writeString(directory.resolve("s3"), "aws_access_key_id = a\naws_secret_access_key = b\n");
      refused("give --backup-s3-endpoint", "restore", "s3://b/x", tokenFlag);
      refused("status 404", "restore", "s3://b/y", tokenFlag, endpoint, credentials);
      machine.run("restore", "s3://b/x", tokenFlag, endpoint, credentials);
      assertRestored();
      assertFalse(machine.config().text().contains("backup-s3"), machine.config().text());

      machine.run("restore", "s3://b/x", endpoint, credentials, "--backup-s3-url=s3://b");
      machine.run("restore", "s3://b/x");
      assertEquals(2, replacedMembers().size());
    } finally {
      s3.stop(0);
    }
  }

  @Test
  void a_log_in_its_own_directory_is_read_and_moved_aside() throws Exception {
    var log = directory.resolve("log");
    var key = "in the log".getBytes(StandardCharsets.UTF_8);
    machine.run("restore", backup, tokenFlag, "--wal-dir=" + log);
    try (var member = start(machine.layout.serverData(), "--wal-dir=" + log)) {
      member.kv().put(key, key, 0, 0).get();
    }
    cluster.hasMajority = false;
    for (var words : List.of(List.of("restore"), List.of("restore", backup))) {
      machine.run(words.toArray(String[]::new));
      assertFalse(Files.exists(log.resolve("ratis")));
      start(machine.layout.serverData(), "--wal-dir=" + log).close();
      assertEquals(words.size() == 1, new Successor(machine.layout.serverData()).get("in the log").isPresent());
    }
    try (var entries = Files.list(log)) {
      assertEquals(2, entries.filter(entry -> Files.exists(entry.resolve("ratis"))).count());
    }
  }

  @Test
  void a_server_that_is_behind_another_survivor_needs_a_flag() throws Exception {
    machine.run("restore", backup, tokenFlag);
    start(machine.layout.serverData()).close();
    cluster.hasMajority = false;
    cluster.serverAhead = Optional.of("m3");
    refused("the server m3 has writes that this one lacks", "restore");
    machine.run("restore", "--allow-older");
    assertEquals(1, replacedMembers().size());
  }

  @Test
  void bad_input_changes_nothing() throws Exception {
    refused("give that token with --token-file", "restore", backup);
    refused("has no usable data", "restore");
    refused("neither in the backup nor on this machine", "restore", backup("token-auth-file: /missing\n"), tokenFlag);
    joinAsServer();
    var whole = Files.readAllBytes(Path.of(backup));
    refused("cut", "restore", Files.write(directory.resolve("cut"), Arrays.copyOf(whole, whole.length - 9)).toString());
    refused("give that token", "restore", backup, "--token-file="
        + Files.writeString(directory.resolve("other"), JoinToken.forServers(new SecureRandom()).text()));
    refused("still has its majority", "restore");
    machine.disk = new Probe.Disk("ext4", 1L << 30, 1L << 20);
    refused("too full", "restore", backup);
  }

  @Test
  void a_backup_with_another_ca_needs_a_flag_unless_it_has_the_machines_node() throws Exception {
    machine.cluster = new FakeCluster(directory.resolve("foreign"));
    joinAsServer();
    refused("another cluster", "restore", backup);

    var uid = Files.writeString(machine.layout.agentData().resolve("node-uid"), "uid-of-m2\n");
    machine.run("restore", backup);
    Files.delete(uid);
    machine.run("restore", backup, "--replace-cluster");
    assertRestored();
    assertEquals(2, replacedMembers().size());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 4, 5, 6, 8})
  void a_restore_that_is_killed_can_be_run_again(int changes) throws Exception {
    joinAsServer();
    cluster.hasMajority = false;
    for (var words : List.of(List.of("restore"), List.of("restore", backup, tokenFlag))) {
      machine.changesUntilKill = changes;
      assertThrows(FakeMachine.Killed.class, () -> machine.run(words.toArray(String[]::new)));
      machine.run(words.toArray(String[]::new));
      assertRestored();
    }
    assertFalse(replacedMembers().isEmpty());
  }

  @Test
  void a_former_server_joins_the_restored_cluster_with_the_same_line() throws Exception {
    var id = joinAsServer();
    var volume = Files.writeString(machine.layout.agentData().resolve("volumes"), "data");
    machine.run("join", "--as=server", cluster.ticket(token));
    assertEquals(List.of(), replacedMembers());

    cluster.members.remove(id);
    var certificate = files().nodeCredentials().orElseThrow().identity().certificate();
    machine.run("join", "--as=server", cluster.ticket(token));
    assertEquals(certificate, files().nodeCredentials().orElseThrow().identity().certificate(),
        "its node may be Ready again, and would get no other");
    assertEquals(1, replacedMembers().size());
    assertEquals(Optional.empty(), files().memberId());
    assertEquals(machine.enabled, machine.running.keySet());
    assertEquals("data", Files.readString(volume));
  }

  @Test
  void a_new_machine_may_take_the_name_of_a_node_that_is_missing_since_a_restore() throws Exception {
    cluster.nodes.put("m2", List.of("10.0.0.9"));
    assertThrows(UserError.class, () -> machine.run("join", cluster.ticket(token)));
    cluster.unclaimed.add("m2");
    machine.run("join", cluster.ticket(token));
    assertEquals(List.of("10.0.0.2"), cluster.nodes.get("m2"));
  }

  @Test
  void a_node_rejoins_after_its_certificate_has_expired_and_its_address_has_changed() throws Exception {
    refused("has not been set up", "rejoin", cluster.ticket(token));
    machine.run("join", cluster.ticket(JoinToken.forNodes(new SecureRandom())));
    var certificate = files().nodeCredentials().orElseThrow().identity().certificate();
    machine.advance(Duration.ofDays(400));
    changeAddress();
    refused("token has expired", "rejoin");

    machine.run("rejoin", cluster.ticket(token));
    assertNotEquals(certificate, files().nodeCredentials().orElseThrow().identity().certificate());
    assertEquals(List.of("10.0.0.20"), cluster.nodes.get("m2"));
    assertEquals(Set.of(Unit.AGENT), machine.enabled);
  }

  @Test
  void a_server_with_a_new_address_keeps_its_member() throws Exception {
    var id = joinAsServer();
    changeAddress();
    refused("keelson rejoin", "join", "--as=server");

    machine.run("rejoin", cluster.ticket(token));
    assertEquals(List.of("https://10.0.0.20:2380"), cluster.members.get(id));
    assertEquals(Optional.of(id), files().memberId());
    assertFalse(machine.config().text().matches("(?s).*10\\.0\\.0\\.2\\b.*"), machine.config().text());
  }

  @Test
  void the_clone_of_a_server_is_refused_while_the_original_runs() throws Exception {
    var id = joinAsServer();
    cluster.runningMembers.add(id);
    machine.run("rejoin", cluster.ticket(token)); // the original
    changeAddress();
    refused("another machine is running as m2 (10.0.0.2)", "rejoin", cluster.ticket(token));
    refused("a clone", "rejoin");
    refused("a clone", "join", "--as=server", cluster.ticket(token));
    assertEquals(List.of("https://10.0.0.2:2380"), cluster.members.get(id));
  }

  @Test
  void the_clone_of_a_node_is_refused_while_the_original_runs() throws Exception {
    machine.run("join", cluster.ticket(token));
    cluster.runningAgents.add("10.0.0.2");
    changeAddress();
    refused("a clone", "rejoin");
    refused("a clone", "join", "--node-ip=10.0.0.20", cluster.ticket(token));
  }

  @Test
  void a_clone_that_its_agent_has_refused_is_known_without_the_original() throws Exception {
    var data = Files.createDirectories(machine.layout.agentData());
    assertEquals(Optional.empty(), CloneCheck.original(machine.layout, data));
    Files.writeString(data.resolve(StoredRegistration.CLONED_FILE), StoredRegistration.cloneMessage("m2", "10.0.0.2"));
    assertEquals(Optional.of("m2"), CloneCheck.original(machine.layout, data));
    Files.writeString(data.resolve(StoredRegistration.CLONED_FILE), "");
    assertEquals(Optional.of("the original"), CloneCheck.original(machine.layout, data));
  }

  @Test
  void a_rejoin_keeps_a_valid_certificate_and_forgets_the_learned_servers() throws Exception {
    machine.run("join", cluster.ticket(JoinToken.forNodes(new SecureRandom())));
    var learned = Files.writeString(files().agentData().resolve("servers.json"), "{}");
    changeAddress();

    machine.run("rejoin", cluster.ticket(token));
    assertFalse(Files.exists(learned));
    try (var kept = Files.walk(files().agentData().resolve("pki"))) {
      assertEquals(files().nodeKubeconfigs(), kept.filter(file -> file.toString().endsWith(".kubeconfig")).toList());
    }
  }

  @Test
  void the_only_server_needs_no_token_for_a_new_address() throws Exception {
    joinAsServer();
    changeAddress();
    var key = "last write".getBytes(StandardCharsets.UTF_8);
    machine.whileStopping = _ -> assertDoesNotThrow(() -> {
      try (var member = start(machine.layout.serverData())) {
        member.kv().put(key, key, 0, 0).get();
      }
    });
    machine.run("rejoin");
    assertRestored();
    assertTrue(new Successor(machine.layout.serverData()).get("last write").isPresent());
    assertEquals(Optional.of("https://10.0.0.20:2380"), machine.config().server("listen-peer-urls"));
  }

  @Test
  void without_its_member_a_server_refuses_init_and_can_be_restored() throws Exception {
    machine.run("restore", backup, tokenFlag);
    Files.move(machine.layout.serverData().resolve("member"), directory.resolve("unmounted"));
    refused("mount its disk", "init");
    var printed = machine.run("restore", backup, tokenFlag);
    assertTrue(printed.contains("Former machines stay NotReady"), printed);
    assertRestored();
  }

  @Test
  void a_backup_creates_only_files_that_settings_name_and_needs_consent_for_other_directories() throws Exception {
    var users = directory.resolve("users.csv");
    var unnamed = directory.resolve("unnamed");
    var file = backup("token-auth-file: " + users + "\n", BackupSecret.ofToken(token),
        Map.of(users.toString(), "users", unnamed.toString(), "text", "../climbed", "text"));
    refused("(" + users + "): if you expect them", "restore", file, tokenFlag);
    assertFalse(Files.exists(users));
    machine.run("restore", file, tokenFlag, "--allow-outside-files");
    assertEquals("users", Files.readString(users));
    assertFalse(Files.exists(unnamed) || Files.exists(machine.layout.serverData().resolve("climbed")));
  }

  @Test
  void a_rejoin_moves_a_certificate_aside_that_is_not_valid_yet() throws Exception {
    machine.run("join", cluster.ticket(JoinToken.forNodes(new SecureRandom())));
    machine.clockStep = Duration.ofDays(-400);
    assertRejoinReplacesTheKubeconfig();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 500})
  void a_rejoin_moves_a_short_kubeconfig_aside(int length) throws Exception {
    machine.run("join", cluster.ticket(JoinToken.forNodes(new SecureRandom())));
    var file = files().nodeKubeconfigs().getFirst();
    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), length));
    assertRejoinReplacesTheKubeconfig();
  }

  private void assertRejoinReplacesTheKubeconfig() throws Exception {
    machine.run("rejoin", cluster.ticket(token));
    assertTrue(files().nodeCredentials().isPresent());
    try (var all = Files.walk(files().agentData().resolve("pki"))) {
      assertEquals(2, all.filter(file -> file.endsWith("server-0.kubeconfig")).count());
    }
  }

  @Test
  void a_named_file_in_the_default_data_directory_needs_no_consent() throws Exception {
    var users = machine.layout.serverData().resolve("users.csv");
    machine.run("restore", backup("token-auth-file: " + users + "\n", BackupSecret.ofToken(token),
        Map.of(users.toString(), "users")), tokenFlag);
    assertEquals("users", Files.readString(users));
  }
}
