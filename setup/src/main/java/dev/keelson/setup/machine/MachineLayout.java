package dev.keelson.setup.machine;

import java.nio.file.Path;

/**
 * The default paths on a machine that was set up by {@code keelson init} or {@code keelson join}. The configuration
 * file can move the data directories and the keys.
 *
 * @param root {@code /}, except in tests
 */
public record MachineLayout(Path root) {
  public static final MachineLayout SYSTEM = new MachineLayout(Path.of("/"));

  public Path configDirectory() {
    return root.resolve("etc/keelson");
  }

  public Path config() {
    return configDirectory().resolve("config.yaml");
  }

  public Path dropIns() {
    return configDirectory().resolve("config.yaml.d");
  }

  public Path registries() {
    return configDirectory().resolve("registries.yaml");
  }

  public Path serverData() {
    return root.resolve("var/lib/keelson");
  }

  /** The server's keys and certificates. */
  public Path pki() {
    return serverData().resolve("pki");
  }

  public Path adminKubeconfig() {
    return pki().resolve("admin.conf");
  }

  public Path agentData() {
    return root.resolve("var/lib/keelson-agent");
  }

  /** The node's credentials. */
  public Path agentPki() {
    return agentData().resolve("pki");
  }

  /** The file of {@link MachineLock}. */
  public Path lock() {
    return root.resolve("run/keelson-setup.lock");
  }
}
