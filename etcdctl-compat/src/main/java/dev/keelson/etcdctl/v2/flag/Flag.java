package dev.keelson.etcdctl.v2.flag;

import java.util.List;

/**
 * A flag of a v2 command.
 *
 * @param names its name, followed by its aliases
 * @param initial its default value
 */
public record Flag(List<String> names, Kind kind, String initial, String help) {
  /** The help text of a hidden flag, which exists only for compatibility. */
  public static final String HIDDEN = "";

  /** The type of a flag's value. */
  public enum Kind {
    TRUTH,
    TEXT,
    TEXTS,
    NUMBER,
    DURATION
  }

  public static Flag bool(String names, String help) {
    return new Flag(List.of(names.split(" ")), Kind.TRUTH, "false", help);
  }

  public static Flag text(String names, String initial, String help) {
    return new Flag(List.of(names.split(" ")), Kind.TEXT, initial, help);
  }

  public static Flag texts(String names, String help) {
    return new Flag(List.of(names.split(" ")), Kind.TEXTS, "", help);
  }

  public static Flag number(String names, String help) {
    return new Flag(List.of(names.split(" ")), Kind.NUMBER, "0", help);
  }

  public static Flag duration(String names, String initial, String help) {
    return new Flag(List.of(names.split(" ")), Kind.DURATION, initial, help);
  }

  public String name() {
    return names.getFirst();
  }
}
