package dev.keelson.etcdctl.command;

/** A flag: its type, default and help. */
public record Flag(String name, char letter, Kind kind, String initial, String help) {
  /** The flag has no one-letter form. */
  static final char NO_SHORTHAND = 0;

  /** The type of a flag's value. */
  public enum Kind {
    TRUTH,
    TEXT,
    TEXTS,
    NUMBER,
    UNSIGNED,
    DURATION
  }

  public static Flag bool(String name, String help) {
    return new Flag(name, NO_SHORTHAND, Kind.TRUTH, "false", help);
  }

  public static Flag text(String name, String initial, String help) {
    return new Flag(name, NO_SHORTHAND, Kind.TEXT, initial, help);
  }

  public static Flag texts(String name, String initial, String help) {
    return new Flag(name, NO_SHORTHAND, Kind.TEXTS, initial, help);
  }

  public static Flag number(String name, long initial, String help) {
    return new Flag(name, NO_SHORTHAND, Kind.NUMBER, Long.toString(initial), help);
  }

  public static Flag unsigned(String name, long initial, String help) {
    return new Flag(name, NO_SHORTHAND, Kind.UNSIGNED, Long.toString(initial), help);
  }

  public static Flag duration(String name, String initial, String help) {
    return new Flag(name, NO_SHORTHAND, Kind.DURATION, initial, help);
  }

  public Flag letter(char newLetter) {
    return new Flag(name, newLetter, kind, initial, help);
  }

  public boolean hasShorthand() {
    return letter != NO_SHORTHAND;
  }

  boolean takesValue() {
    return kind != Kind.TRUTH;
  }

  /** Returns the flag's name for error messages. */
  public String title() {
    return hasShorthand() ? "-" + letter + ", --" + name : "--" + name;
  }
}
