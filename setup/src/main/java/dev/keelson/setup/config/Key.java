package dev.keelson.setup.config;

import java.util.Arrays;
import java.util.List;

/**
 * A key of the configuration file.
 *
 * @param name the name of the flag, without dashes
 * @param isPath whether its values are files or directories
 * @param isEtcd whether the server passes it on to its member of the store
 */
public record Key(String name, Form form, boolean isPath, boolean isEtcd) {
  /** Which values it takes, and how they become flags. */
  public enum Form {
    SINGLE,
    BOOLEAN,
    /** A list that becomes one flag, with commas. */
    JOINED,
    /** A list that becomes a flag for each item. */
    REPEATED,
    /** Like {@link #REPEATED}, with items of the form {@code name=value}; may be written as a map. */
    MAP;

    public boolean isList() {
      return this != SINGLE && this != BOOLEAN;
    }
  }

  /** Whether messages must not show its value. */
  public boolean isSecret() {
    return name.equals(Keys.JOIN) || name.endsWith("password");
  }

  /** Splits "a, b" into the items of a list, except for files and label selectors, which may have commas. */
  public List<String> items(List<String> texts) {
    return !form.isList() || isPath || name.equals("backup-volumes") ? texts
        : texts.stream().flatMap(text -> Arrays.stream(text.split(",", -1)))
            .map(String::strip).filter(item -> !item.isEmpty()).toList();
  }

  List<String> flags(List<String> values) {
    var items = form == Form.JOINED && !values.isEmpty() ? List.of(String.join(",", values)) : values;
    return items.stream().map(item -> "--" + name + "=" + item).toList();
  }
}
