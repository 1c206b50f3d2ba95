package dev.keelson.agent.plugin;

import java.nio.file.Path;
import java.util.List;

/**
 * A plugin that has introduced itself.
 *
 * @param socket by which it registered; two instances of a plugin have different ones
 * @param endpoint the socket of its own services
 * @param versions of these services
 */
public record Plugin(Path socket, String name, Path endpoint, List<String> versions) {
  public Plugin {
    versions = List.copyOf(versions);
  }
}
