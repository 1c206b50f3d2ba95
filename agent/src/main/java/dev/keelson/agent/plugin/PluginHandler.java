package dev.keelson.agent.plugin;

import java.util.Optional;

/** Handles the plugins of one type. Must be thread-safe: each plugin's worker calls it. */
public interface PluginHandler {
  /** Returns why the plugin cannot be used, or empty if it is registered now. */
  Optional<String> register(Plugin plugin);

  /** Called when a registered plugin has closed its connection or removed its socket. */
  void deregister(Plugin plugin);
}
