package dev.keelson.agent.runtime.containerd;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.runtime.registry.Registries;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ContainerdConfigTest {
  private static final ContainerdConfig CONFIG = new ContainerdConfig(Path.of("/data/a \"b\""), Path.of("/run/x"),
      Path.of("/etc/cni/net.d"), "registry.k8s.io/pause:3.10", "crun",
      new RegistryHosts(Optional.empty(), Registries.NONE));

  @Test
  void paths_stay_what_they_are() {
    var toml = CONFIG.toml(true);
    assertTrue(toml.contains("root = \"/data/a \\\"b\\\"\"\n"), toml);
    assertTrue(toml.contains("address = \"/run/x/containerd.sock\"\n"), toml);
    assertTrue(toml.contains("conf_dir = \"/etc/cni/net.d\"\n"), toml);
    assertTrue(toml.contains("restrict_oom_score_adj = false\n"), toml);
    assertTrue(toml.contains("BinaryName = \"crun\"\n"), toml);
  }

  /** Without the right to favour others, every sandbox would fail. */
  @Test
  void a_process_without_rights_does_not_ask_for_them() {
    assertTrue(CONFIG.toml(false).contains("restrict_oom_score_adj = true\n"));
  }

  @Test
  void a_login_is_for_its_host_whatever_characters_it_has() {
    var logins = Map.of("r.test:5000", new Registries.Login("ann", "a\"\n[b]", "", ""));
    var toml = new ContainerdConfig(CONFIG.root(), CONFIG.state(), CONFIG.networks(), "pause", "crun",
        new RegistryHosts(Optional.empty(), new Registries(Map.of(), logins, Map.of()))).toml(true);
    assertTrue(toml.contains(
        ".registry.configs.\"r.test:5000\".auth]\n  username = \"ann\"\n  password = \"a\\\"\\u000a[b]\"\n"), toml);
  }
}
