package dev.keelson.orchestrator.admission.plugin;

import java.util.Set;

/** The values of {@code --enable-admission-plugins} and {@code --disable-admission-plugins}. */
public record PluginFlags(Set<String> enabled, Set<String> disabled) {
  public static final PluginFlags DEFAULT = new PluginFlags(Set.of(), Set.of());

  public PluginFlags {
    enabled = Set.copyOf(enabled);
    disabled = Set.copyOf(disabled);
    for (var name : enabled) {
      if (disabled.contains(name)) {
        throw new IllegalArgumentException(name + " in enable-admission-plugins and disable-admission-plugins"
            + " overlapped");
      }
    }
  }

  boolean enables(Plugin plugin) {
    return enabled.contains(plugin.name()) || (plugin.standard() && !disabled.contains(plugin.name()));
  }
}
