package dev.keelson.api.etcd.config;

import java.util.LinkedHashMap;
import java.util.Map;

/** The flags that were set, as text by name, and where they were set. */
record GivenFlags(Map<String, String> values, Source source) {
  /** The origin of values, which determines how an error names a flag, and the exit code. */
  enum Source {
    COMMAND_LINE(ConfigException.BAD_COMMAND_LINE),
    ENVIRONMENT(ConfigException.BAD_VALUES),
    FILE(ConfigException.BAD_VALUES);

    private final int exitCode;

    Source(int exitCode) {
      this.exitCode = exitCode;
    }

    int exitCode() {
      return exitCode;
    }

    String nameOf(Flag flag) {
      return switch (this) {
        case COMMAND_LINE -> "--" + flag.name();
        case ENVIRONMENT -> flag.environmentName();
        case FILE -> "\"" + flag.name() + "\" in the configuration file";
      };
    }
  }

  GivenFlags {
    values = Map.copyOf(values);
  }

  /** Merges two sets, which must have no flag in common. */
  static Map<String, String> union(GivenFlags one, GivenFlags other) {
    var all = new LinkedHashMap<>(one.values());
    all.putAll(other.values());
    return all;
  }
}
