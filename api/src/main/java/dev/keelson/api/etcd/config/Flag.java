package dev.keelson.api.etcd.config;

import java.util.Locale;

/**
 * A flag of etcd.
 *
 * @param name without dashes
 * @param initial its default value
 * @param help one sentence
 */
record Flag(String name, Kind kind, String initial, Area area, Support meaning, String help) {
  /** The type of the flag's value. */
  enum Kind {
    TEXT("<text>"),
    /** Takes no value when true. */
    BOOL(""),
    NUMBER("<number>"),
    /** A Go duration: 300ms, 1.5h, 2h45m. */
    DURATION("<duration>"),
    LIST("<list>");

    private final String label;

    Kind(String label) {
      this.label = label;
    }

    String label() {
      return label;
    }
  }

  /** A heading of {@code --help}. */
  enum Area {
    MEMBER("Member"),
    CLUSTERING("Clustering"),
    SECURITY("Security"),
    AUTH("Auth"),
    MONITORING("Profiling and monitoring"),
    LOGGING("Logging"),
    FEATURES("Features"),
    UNSAFE("Unsafe"),
    GENERAL("General");

    private final String title;

    Area(String title) {
      this.title = title;
    }

    String title() {
      return title;
    }
  }

  /** Whether this server supports the flag. */
  enum Support {
    /** It does what it does in etcd. */
    HERE,
    /** It tunes something that this server does not have; it is accepted, and the log says so. */
    NONE,
    /** It requests a feature that is not implemented, so the server refuses to start. */
    NOT_BUILT
  }

  String environmentName() {
    return "ETCD_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
  }
}
