package dev.keelson.agent.plugin;

import java.nio.file.Path;
import java.util.List;

/**
 * A plugin as it described itself at registration.
 *
 * @param socket the registration socket, which differs between two instances of a plugin
 * @param endpoint the socket of the plugin's own services
 * @param versions the supported versions of those services
 */
public record Plugin(Path socket, String name, Path endpoint, List<String> versions) {
  public Plugin {
    versions = List.copyOf(versions);
  }
}
