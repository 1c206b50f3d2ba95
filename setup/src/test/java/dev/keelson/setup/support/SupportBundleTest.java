package dev.keelson.setup.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.setup.machine.MachineLayout;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SupportBundleTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String KEY_LINE = "MHcCAQEEIBlC0a9hqGx3w1o7rXq0m2V8yZk4uT5sN6dPfJbLcWeRoAoGCCqGSM49";
  /** Each is in a file of {@link #server}. */
  private static final List<String> KNOWN = List.of("static-token-of-ann", "correct horse battery", "AKIAEXAMPLEID",
      "s3/secret+value", "YWVzLWtleS1vZi1zZWNyZXRz", "webhook-bearer", "registry-pass", "mistyped-pass",
      "discovery-pass", "variable-pass", KEY_LINE, "LastLineOfKey==");

  @TempDir
  private Path root;

  private final List<String> printed = new ArrayList<>();
  private String journal = "";

  private Path write(String name, String text) throws IOException {
    var file = root.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  /** A server that is down. Nothing is queried: its kubeconfig is damaged, and its store has only a unix socket. */
  private void server() throws IOException {
    write("etc/keelson/config.yaml", """
        # join: old-commented-secret
        join: abcdef.0123456789abcdef.0123456789abcdef0123456789abcdef@https://server.invalid:6443
        max-pods: 50
        listen-client-urls: unix://store.sock:0
        discovery-password: discovery-pass
        token-auth-file: %s
        backup-passphrase-file: %s
        backup-s3-credentials-file: %s
        audit-webhook-config-file: %s
        """.formatted(write("srv/tokens", "static-token-of-ann,ann,1\n"), write("srv/words", "correct horse battery\n"),
        write("srv/s3", "[default]\naws_access_key_id = AKIAEXAMPLEID\naws_secret_access_key = s3/secret+value\n"),
        write("srv/webhook", "users:\n- user: {token: \"webhook-bearer\"}\n")));
    write("etc/keelson/registries.yaml", """
        mirrors: {docker.io: {endpoint: ["https://ann:url-pass@mirror.invalid"]}}
        configs: {mirror.invalid: {auth: {username: ann, password: registry-pass}, pasword: mistyped-pass}}
        """);
    write("etc/default/keelson-server", """
        KEELSON_JAVA_OPTS=-Xmx1g -Dproxy.password=option-pass
        ETCD_DISCOVERY_PASSWORD='variable-pass'
        """);
    write("var/lib/keelson/pki/admin.conf", "damaged");
    write("var/lib/keelson/pki/encryption.yaml", "keys:\n- name: key1\n  secret: YWVzLWtleS1vZi1zZWNyZXRz\n");
    write("var/lib/keelson/pki/etcd/ca.key",
        "-----BEGIN EC PRIVATE KEY-----\n" + KEY_LINE + "\nLastLineOfKey==\n-----END EC PRIVATE KEY-----\n");
  }

  private Map<String, String> collect(Path file, Part... reports) throws Exception {
    new Collector(new MachineLayout(root), words -> words.getFirst().equals("journalctl") ? journal : "state\n",
        List.of(reports), PATIENCE, printed::add).write(file);
    return unpack(file);
  }

  private static Map<String, String> unpack(Path file) throws IOException {
    var files = new TreeMap<String, String>();
    try (var tar = new TarArchiveInputStream(new GZIPInputStream(Files.newInputStream(file)))) {
      for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        files.put(entry.getName().replace("keelson-support/", ""),
            new String(tar.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    return files;
  }

  private static void assertHas(Map<String, String> files, String name, String text) {
    assertTrue(files.getOrDefault(name, "").contains(text), () -> name + " lacks " + text + ": " + files.get(name));
  }

  @Test
  void no_token_key_password_or_credential_gets_into_the_archive() throws Exception {
    server();
    var leak = "found " + String.join(" and ", KNOWN) + " here\n";
    journal = leak;
    write("var/lib/keelson-agent/containerd.log", leak);
    var file = root.resolve("bundle.tar.gz");
    var files = collect(file, new Part("status/status.txt", () -> leak), Part.missing("status/certs.txt", leak));

    var everything = files + " " + printed;
    KNOWN.forEach(secret -> assertFalse(everything.contains(secret), secret));
    List.of("0123456789abcdef", "old-commented-secret", "url-pass", "option-pass")
        .forEach(secret -> assertFalse(everything.contains(secret), secret));
    for (var name : List.of("logs/keelson-server.log", "logs/keelson-upgrade.log", "logs/containerd.log",
        "status/status.txt", "missing.txt")) {
      assertHas(files, name, "found [redacted] and [redacted] and");
    }
    assertHas(files, "config/settings.txt", "max-pods: 50  # " + root.resolve("etc/keelson/config.yaml") + ", line 3");
    assertHas(files, "config/registries.yaml", "https://[redacted]@mirror.invalid");
    assertHas(files, "config/keelson-server.env", "KEELSON_JAVA_OPTS=-Xmx1g");
    assertHas(files, "missing.txt", "metrics and objects of the cluster: ");
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
  }

  @Test
  void secrets_that_are_in_no_file_are_recognized_by_their_form() {
    var redactor = new Redactor(List.of());
    Map.of(
        "join abcdef.0123456789abcdef@host", "join abcdef.[redacted]@host",
        "Authorization: Bearer opaque-value", "Authorization: Bearer [redacted]",
        "got eyJhbGciOiJub25lIn0.eyJzdWIiOiJhIn0.c2ln!", "got [redacted]!",
        "{\"msg\":\"{\\\"password\\\":\\\"two words\\\"}\"}", "{\"msg\":\"{\\\"password\\\":\\\"[redacted]\\\"}\"}",
        "/b?X-Amz-Signature=00ff&part=1", "/b?X-Amz-Signature=[redacted]&part=1",
        "-----BEGIN PRIVATE KEY-----\\nAbc=\\n-----END", "-----BEGIN PRIVATE KEY-----[redacted]-----END",
        "keelson[1]: " + KEY_LINE, "keelson[1]: [redacted]")
        .forEach((text, redacted) -> assertEquals(redacted, redactor.redact(text)));
    var harmless = "invalid token: expired; sha256:" + "0a".repeat(32) + " requests{resource=\"secrets\"} 1"
        + " https://10.0.0.1:6443/apis/rbac.authorization.k8s.io/v1 token-auth-file: /etc/tokens";
    assertEquals(harmless, redactor.redact(harmless));
    assertEquals("a [redacted] z", new Redactor(List.of("one-two", "two-three")).redact("a one-two-three z"));
  }

  @Test
  void passwords_in_addresses_need_no_scheme_and_may_have_slashes() throws Exception {
    write("etc/default/keelson-agent", "HTTPS_PROXY=alice:s3cret@proxy:3128\nhttp_proxy=http://bo:12/x@proxy\n");
    write("etc/keelson/config.yaml", "oidc-issuer-url: https://id:34/y@idp.invalid\n");
    write("etc/keelson/registries.yaml", "mirrors: {docker.io: {endpoint: ['ann:pw@mirror.invalid']}}\n");
    journal = "s3cret for s3://AKIA:ab/cd@bucket, https://mirror:5000/app@sha256:0a\n";
    var files = collect(root.resolve("bundle.tar.gz"));
    assertEquals("HTTPS_PROXY=[redacted]@proxy:3128\nhttp_proxy=http://[redacted]@proxy\n",
        files.get("config/keelson-agent.env"));
    assertHas(files, "config/settings.txt", "https://[redacted]@idp.invalid");
    assertHas(files, "config/registries.yaml", "[redacted]@mirror.invalid");
    assertEquals("[redacted] for s3://[redacted]@bucket, https://mirror:5000/app@sha256:0a\n",
        files.get("logs/keelson-agent.log"));
  }

  @Test
  void audit_events_in_the_journal_are_left_out() throws Exception {
    var head = "2026-01-02T03:04:05+00:00 s1 ";
    var own = List.of(head + "systemd[1]: Started keelson-server.service.",
        head + "keelson[7]: {\"level\":\"info\",\"ts\":\"2026-01-02T03:04:05.678901Z\",\"msg\":\"ready\"}",
        head + "keelson[7]: 2026-01-02T03:04:05.678901Z\twarn\tetcd/Main.java:73\tslow\t{}");
    var piece = String.join("\n", own.reversed()) + "\n" + head + "keelson[7]: aaa\",\"k\":\"aGlkZGVu\"}}}\n";
    journal = piece + head + "keelson[7]: {\"kind\":\"Event\",\"apiVersion\":\"audit.k8s.io/v1\",\"level\":\"Req\n";
    var formerly = collect(root.resolve("formerly.tar.gz"));
    write("etc/keelson/config.yaml", "audit-log-path: \"-\"\n");
    journal = piece;
    for (var files : List.of(formerly, collect(root.resolve("now.tar.gz")))) {
      assertEquals(own, files.getOrDefault("logs/keelson-server.log", "").lines().skip(1).toList());
    }
  }

  @Test
  void a_node_with_invalid_files_gets_its_logs_and_the_errors() throws Exception {
    write("etc/keelson/config.yaml", "max-pods: 50\njion: mistyped-secret\n");
    write("etc/keelson/registries.yaml", "configs: {password: registry-pass\n");
    journal = "newer\nolder\n";
    var files = collect(root.resolve("bundle.tar.gz"));
    assertEquals("older\nnewer\n", files.get("logs/keelson-agent.log"));
    assertHas(files, "missing.txt", "line 2: unknown key \"jion\"");
    assertHas(files, "missing.txt", "registries.yaml is not valid YAML");
    assertHas(files, "missing.txt", "run the command on a server too");
    assertFalse(files.toString().contains("mistyped-secret") || files.toString().contains("registry-pass"));
  }

  @Test
  void a_large_log_keeps_its_newest_whole_lines() throws Exception {
    write("var/lib/keelson-agent/containerd.log", "oldest\n" + ("-".repeat(999) + "\n").repeat(9_000) + "newest\n");
    var log = collect(root.resolve("bundle.tar.gz")).getOrDefault("logs/containerd.log", "");
    assertTrue(log.startsWith(Part.TRUNCATION_NOTE + "-".repeat(999) + "\n") && log.endsWith("\nnewest\n"));
    assertTrue(log.length() <= Part.SIZE_MAX + Part.TRUNCATION_NOTE.length());

    var endless = SupportBundleCommand.output(List.of("yes", "a line"));
    assertTrue(endless.endsWith("\na line\n" + Part.TRUNCATION_NOTE)
        && endless.length() <= Part.SIZE_MAX + Part.TRUNCATION_NOTE.length());
  }

  @Test
  void a_part_that_hangs_is_left_out() throws Exception {
    var file = root.resolve("bundle.tar.gz");
    try (var bundle = new Bundle(file, new Redactor(List.of()), Instant.EPOCH)) {
      bundle.add(List.of(new Part("slow", () -> {
        new CountDownLatch(1).await();
        return "";
      })), Duration.ofSeconds(1));
      assertEquals(List.of("slow: no result within 1 s"), bundle.finish());
    }
    assertEquals(Map.of("missing.txt", "slow: no result within 1 s\n"), unpack(file));
  }

  @Test
  void a_wrong_path_changes_nothing() throws Exception {
    var existing = write("precious", "mine");
    assertEquals(existing + " already exists: remove it, or name a new file",
        assertThrows(UserError.class, () -> collect(existing)).getMessage());
    var astray = root.resolve("nowhere/bundle.tar.gz");
    assertEquals("cannot write " + astray + ": no such file or directory; correct the path",
        assertThrows(UserError.class, () -> collect(astray)).getMessage());
    new Bundle(root.resolve("abandoned"), new Redactor(List.of()), Instant.EPOCH).close();
    try (var files = Files.list(root)) {
      assertEquals(List.of(existing), files.toList());
    }
    assertEquals("mine", Files.readString(existing));
  }

  @Test
  void of_objects_only_chosen_fields_are_collected() throws Exception {
    var list = """
        {"items": [{"metadata": {"name": "web", "annotations": {"applied": "hidden"}},
          "spec": {"nodeName": "n1", "containers": [{"env": [{"value": "hidden"}]}]}}]}""";
    var server = new Transport() {
      @Override
      public Response send(Request request) {
        return new Response(200, list.getBytes(StandardCharsets.UTF_8));
      }

      @Override
      public StreamingResponse open(Request request) {
        return new StreamingResponse(200, new ByteArrayInputStream(request.target().getBytes(StandardCharsets.UTF_8)));
      }
    };
    var cluster = new ClusterParts(Map.of("https://s1:6443", server), server);
    var files = new TreeMap<String, String>();
    for (var parts : List.of(cluster.serverParts(), cluster.agentParts())) {
      for (var part : parts) {
        files.put(part.name(), part.content().call());
      }
    }
    assertHas(files, "cluster/pods.tsv", "\n\tweb\tn1\t");
    assertEquals("/metrics", files.get("metrics/server-s1_6443.txt"));
    assertEquals("/api/v1/nodes/web/proxy/metrics", files.get("metrics/agent-web.txt"));
    files.remove("cluster/members.json");
    assertFalse(files.toString().contains("hidden"));
  }
}
