package dev.keelson.agent.plugin;

import java.util.Optional;

/** Uses the plugins of one type. Called by several threads. */
public interface PluginHandler {
  /** Returns why the plugin cannot be used, or empty if it is registered now. */
  Optional<String> register(Plugin plugin);

  /** A registered plugin has closed its connection or removed its socket. */
  void deregister(Plugin plugin);
}
