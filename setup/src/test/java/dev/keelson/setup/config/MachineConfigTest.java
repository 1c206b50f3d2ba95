package dev.keelson.setup.config;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.keelson.base.TextFile;
import dev.keelson.base.UserError;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MachineConfigTest {
  private static final String SECRET = "0123456789abcdef";

  @TempDir
  Path directory;

  private Path file() {
    return directory.resolve("config.yaml");
  }

  private MachineConfig read(String text) throws IOException {
    return MachineConfig.read(Files.writeString(file(), text));
  }

  private void dropIn(String name, String text) throws IOException {
    Files.writeString(Files.createDirectories(directory.resolve("config.yaml.d")).resolve(name), text);
  }

  @Test
  void a_top_level_key_goes_to_each_program_that_has_the_flag_and_a_section_wins() throws IOException {
    var config = read("""
        agent:
          max-pods: 20
          data-dir: /a
        max-pods: 10
        secure-port: 7443
        experimental-max-learners: 2
        server:
          data-dir: /s
        """);
    assertEquals(List.of("--secure-port=7443", "--max-learners=2", "--data-dir=/s"), config.flags(Program.SERVER));
    assertEquals(List.of("--max-pods=20", "--data-dir=/a"), config.flags(Program.AGENT));
  }

  /** A flag that is added to both commands needs a decision in {@link Keys#needsSection}. */
  @Test
  void the_keys_that_both_programs_have_are_known() {
    var shared = Keys.of(Program.SERVER).stream().map(Key::name)
        .filter(name -> Keys.find(Program.AGENT, name).isPresent()).collect(Collectors.toSet());
    assertTrue(Set.of("data-dir", "join").containsAll(shared), shared::toString);
  }

  @Test
  void a_label_selector_for_backups_is_not_split_at_its_commas() throws IOException {
    var config = read("backup-volumes: ['label:app=db,tier!=test', 'class:local']\n");
    config.check(Program.SERVER);
    assertEquals(List.of("--backup-volumes=label:app=db,tier!=test", "--backup-volumes=class:local"),
        config.flags(Program.SERVER));
  }

  @Test
  void lists_maps_and_booleans_become_flags() throws IOException {
    var config = read("""
        node-labels: {zone: a, gpu: no, empty: }
        system-reserved: [cpu=500m, "memory=1Gi"]
        node-ip: 10.0.0.1, fd00::1
        classic-names: yes
        cluster-dns: ""
        anonymous-auth: False
        cluster-cidr: [10.64.0.0/11, "fd01::/48"]
        listen-metrics-urls:
          - http://127.0.0.1:1
          - http://127.0.0.1:2
        """);
    assertEquals(List.of("--node-labels=zone=a", "--node-labels=gpu=no", "--node-labels=empty=",
        "--system-reserved=cpu=500m", "--system-reserved=memory=1Gi", "--node-ip=10.0.0.1", "--node-ip=fd00::1",
        "--classic-names=true", "--cluster-dns="), config.flags(Program.AGENT));
    assertEquals(List.of("--anonymous-auth=false", "--cluster-cidr=10.64.0.0/11,fd01::/48",
        "--listen-metrics-urls=http://127.0.0.1:1,http://127.0.0.1:2"), config.flags(Program.SERVER));
    config.check(Program.AGENT);
    config.check(Program.SERVER);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0755", "1.10", "no", "1e3", "0x1f", "1_000", "12:30", "2026-01-02", ".inf", "true"})
  void scalars_stay_text(String text) throws IOException {
    assertEquals(Optional.of(text), read("name: " + text + "\n").server("name"));
  }

  @Test
  void drop_ins_apply_in_name_order_and_a_plus_appends() throws IOException {
    dropIn("20-b.yml", "max-pods: 30\nagent:\n  node-labels+: {c: '3'}\n");
    dropIn("10-a.yaml", "max-pods: 20\nnode-labels+: [b=2]\nnode-ip: []\n");
    dropIn("30-c.yaml.bak", "no settings");
    dropIn(".30-c.yaml", "no settings");
    var config = read("node-labels: a=1\nnode-ip: 10.0.0.1\nagent:\n  max-pods: 10\n");
    assertEquals(List.of("--node-labels=a=1", "--node-labels=b=2", "--node-labels=c=3", "--max-pods=30"),
        config.flags(Program.AGENT));
  }

  @Test
  void an_error_in_a_drop_in_names_the_drop_in() throws IOException {
    dropIn("a.yaml", "\nmax-pod: 20\n");
    assertEquals(file() + ".d/a.yaml, line 2: unknown key \"max-pod\"; did you mean \"max-pods\"?",
        assertThrows(UserError.class, () -> read("")).getMessage());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "# nothing\n", "---\n", "---\n...\n", "server:\nagent: {}\n", "{}", "node-labels:\n"})
  void a_file_may_have_no_settings(String text) throws IOException {
    assertEquals(List.of(), read(text).flags(Program.AGENT));
  }

  @Test
  void other_encodings_and_line_ends_give_the_same_settings() throws IOException {
    var text = "\uFEFF---\r\nmax-pods: 20 # few\r\nagent:\r\n  port: 1\r\n---\r\n";
    for (var bytes : List.of(text.getBytes(UTF_8), text.getBytes(UTF_16LE),
        "{\n\t\"max-pods\": 20,\n\t\"agent\": {\"port\": 1}\n}".getBytes(UTF_8))) {
      assertEquals(List.of("--max-pods=20", "--port=1"),
          MachineConfig.read(Files.write(file(), bytes)).flags(Program.AGENT));
    }
  }

  static Stream<Arguments> mistakes() {
    return Stream.of(
        arguments("port: 1\nnode-lables: a=b", 2, "unknown key \"node-lables\"; did you mean \"node-labels\"?"),
        arguments("--nodeName: a", 1, "did you mean \"node-name\"?"),
        arguments("service-cidr: 10.0.0.0/16", 1, "did you mean \"service-cluster-ip-range\"?"),
        arguments("sever:\n  name: a", 1, "did you mean \"server\"?"),
        arguments("flannel-iface: eth0", 1, "keys are the flags"),
        arguments("flannel-backend: none", 1, "did you mean \"pod-network\""),
        arguments("disable: [servicelb, traefik]", 1, "use dns (or coredns) or load-balancer"),
        arguments("config-file: /etc/etcd.yaml", 1, "unknown key"),
        arguments("data-dir: /srv", 1, "indent it under \"server:\" or \"agent:\""),
        arguments("server:\n  max-pods: 3", 2, "move it to the top level or under \"agent:\""),
        arguments("server:\n  agent:\n    port: 1", 2, "is inside another"),
        arguments("server: https://10.0.0.1:6443", 1, "join: TOKEN@https://SERVER:6443"),
        arguments("port: 1\nname: a\nport: 2", 3, "\"port\" is also set in line 1"),
        arguments("agent:\n  port: 1\nagent:\n  max-pods: 2", 3, "is also in line 1"),
        arguments("node-labels:\n  a: b\n  a: c", 3, "has \"a\" twice"),
        arguments("port: 1\n---\nport: 2", 3, "a second YAML document"),
        arguments("port+: 1", 1, "remove the \"+\""),
        arguments("port: [1, 2]", 1, "takes one value"),
        arguments("name: a\nport:\nmax-pods: 3", 2, "has no value"),
        arguments("node-ip:\n  a: b", 2, "takes a value or a list of values"),
        arguments("scheduler: maybe", 1, "must be true or false"),
        arguments("- port: 1", 1, "expected settings"),
        arguments("port:\u00a01", 1, "a no-break space"),
        arguments("agent:\n\u00a0\u00a0port: 1", 2, "a no-break space"),
        arguments("name: \u201ca\u201d", 1, "a typographic quotation mark"),
        arguments("agent:\n\tport: 1", 2, "a tab in its indentation"),
        arguments("name: a\nmax-pods: many", 2, "invalid value \"many\" for \"max-pods\": give a whole number"),
        arguments("proxy-mode: ipvs", 1, "nftables"),
        arguments("port: 70000", 1, "give a port from 1 to 65535"),
        arguments("node-ip: 10.0.0", 1, "give an IP address"),
        arguments("cluster-cidr: 10.0.0.0", 1, "CIDR"),
        arguments("pod-network: ipsec", 1, "wireguard"),
        arguments("node-name: Web_1", 1, "lowercase"),
        arguments("node-labels: [zone]", 1, "name=value"),
        arguments("node-labels: {zone: a b}", 1, "a label's name and value"),
        arguments("system-reserved: {cpu: lots}", 1, "cpu=500m"),
        arguments("name: a\nsnapshot-count: 1e3", 2, "expected an integer"),
        arguments("name: a\nlog-level: loud", 2, "expected one of"),
        arguments("join=abcdef." + SECRET + "@https://a: 1", 1, "unknown key \"join\""),
        arguments("join:abcdef." + SECRET + "@https://a:1", 1, "expected settings"),
        arguments("join: \"abcdef." + SECRET + "@https://a:1\nport: 1", 1, "invalid YAML"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void a_mistake_names_file_line_and_remedy(String text, int line, String expected) {
    var message = String.valueOf(assertThrows(UserError.class, () -> {
      var config = read(text + "\n");
      config.check(Program.AGENT);
      config.check(Program.SERVER);
      config.member();
    }).getMessage());
    assertTrue(message.startsWith(file() + ", line " + line + ": ") && message.contains(expected), message);
    assertFalse(message.contains(SECRET) || message.contains("\n"), message);
  }

  @Test
  void a_missing_or_huge_file_is_an_error() throws IOException {
    assertTrue(String.valueOf(assertThrows(UserError.class, () -> MachineConfig.read(file())).getMessage())
        .contains("does not exist"));
    try (var huge = new RandomAccessFile(file().toFile(), "rw")) {
      huge.setLength(TextFile.BYTES_MAX + 1);
    }
    assertTrue(String.valueOf(assertThrows(UserError.class, () -> MachineConfig.read(file())).getMessage())
        .contains("larger than"));
  }

  private static Setting setting(Optional<Program> section, String key, String... values) {
    return new Setting(section, Keys.find(key).orElseThrow(), false, List.of(values));
  }

  @Test
  void an_edit_keeps_comments_and_indentation() throws IOException {
    var edited = read("""
        # Ours.
        node-labels:
          - a=b
          - c=d
        agent:
            port: 1  # low
        server:
        # The end.
        """).with("# unused", List.of(setting(Optional.of(Program.AGENT), "cluster-dns", ""),
            setting(Optional.of(Program.SERVER), "name", "null"), setting(Optional.empty(), "node-labels", "e=f"),
            setting(Optional.empty(), "node-ip", "10.0.0.1", "fd00::")));
    assertEquals("""
        # Ours.
        node-labels: e=f
        node-ip:
          - 10.0.0.1
          - "fd00::"
        agent:
            port: 1  # low
            cluster-dns: ""
        server:
          name: "null"
        # The end.
        """, edited.text());
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"max-pods\": 5, \"agent\": {\"port\": 1}}", "max-pods: 5\nagent: {port: 1}\n",
      "max-pods: >\n  5\nagent:\n  port: |\n    1\n...\n", "max-pods: 5\nagent:\n  port: 1"})
  void an_edit_keeps_the_settings_of_any_style(String text) throws IOException {
    var edited = read(text).with("", List.of(setting(Optional.of(Program.AGENT), "data-dir", "/a b"),
        setting(Optional.of(Program.SERVER), "name", "m1")));
    var again = read(edited.text());
    assertEquals(List.of("--max-pods=5", "--port=1", "--data-dir=/a b"), again.flags(Program.AGENT));
    assertEquals(List.of("--name=m1"), again.flags(Program.SERVER));
  }
}
