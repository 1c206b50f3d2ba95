package dev.keelson.agent.runtime.containerd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.runtime.registry.Registries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RegistryHostsTest {
  private static final String HEAD = "# Written by keelson agent at each start.\n";

  @TempDir
  private Path directory;

  private RegistryHosts hosts(Optional<String> mirror, String yaml) throws IOException {
    return new RegistryHosts(mirror, Registries.read(Files.writeString(directory.resolve("registries.yaml"), yaml)));
  }

  @Test
  void a_mirror_is_asked_first() throws IOException {
    var files = hosts(Optional.of("http://10.0.0.1:5000"),
        "mirrors: {docker.io: {endpoint: ['http://10.0.0.1:5000', 'https://m.test/v2/hub']}}").files();
    var first = HEAD + "[host]\n[host.\"http://10.0.0.1:5000\"]\n  capabilities = [\"pull\", \"resolve\"]\n";
    assertEquals(first, files.get("_default"));
    assertEquals(first + """
        [host."https://m.test/v2/hub"]
          capabilities = ["pull", "resolve"]
          override_path = true
        """, files.get("docker.io"));
  }

  @Test
  void settings_go_with_their_host_and_the_wildcard_fills_the_gaps() throws IOException {
    var files = hosts(Optional.empty(), """
        mirrors: {'*': {endpoint: ['https://m.test']}, 'plain.test:80': {endpoint: ['http://plain.test:80']}}
        configs:
          m.test: {tls: {insecure_skip_verify: true}}
          docker.io: {auth: {token: abc}}
        """).files();
    assertEquals(Set.of("_default", "m.test", "docker.io", "plain.test:80"), files.keySet());
    assertEquals(HEAD + """
        [header]
          Authorization = "Bearer abc"
        [host]
        [host."https://m.test"]
          capabilities = ["pull", "resolve"]
          skip_verify = true
        """, files.get("docker.io"));
    assertEquals(HEAD + "server = \"http://plain.test:80\"\n[host]\n", files.get("plain.test:80"));
  }

  @Test
  void removed_entries_disappear_and_files_of_an_administrator_stay() throws IOException {
    var root = directory.resolve("registries");
    hosts(Optional.empty(), "configs: {a.test: {auth: {token: abc}}}").write(root);
    assertEquals("rw-------",
        PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve("a.test/hosts.toml"))));
    var own = Files.writeString(Files.createDirectory(root.resolve("b.test")).resolve("hosts.toml"), "[host]\n");
    hosts(Optional.empty(), "").write(root);
    assertFalse(Files.exists(root.resolve("a.test")));
    assertTrue(Files.exists(own));
  }
}
