package dev.keelson.setup.config;

import java.util.List;
import java.util.Optional;

/**
 * A key with its values, as one file has it.
 *
 * @param section empty at the top level
 * @param appends whether it is written as {@code key+}
 */
public record Setting(Optional<Program> section, Key key, boolean appends, List<String> values) {
  public Setting {
    values = List.copyOf(values);
  }

  /** The key as it is written. */
  String label() {
    return key.name() + (appends ? "+" : "");
  }

  /** Whether one file must not have both. */
  boolean collidesWith(Setting other) {
    return section.equals(other.section) && label().equals(other.label());
  }

  /** Omits the values, which may be secret. */
  @Override
  public String toString() {
    return section.map(program -> program.command() + ".").orElse("") + label();
  }
}
