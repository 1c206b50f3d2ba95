package dev.keelson.localcluster.plan;

import dev.keelson.base.TextFile;
import java.io.IOException;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The settings of a local cluster.
 *
 * @param values the settings that differ from their defaults
 */
public record Settings(Map<Setting, String> values) {
  public static final Settings DEFAULT = new Settings(Map.of());

  public Settings {
    values = values.entrySet().stream()
        .filter(entry -> !entry.getValue().isEmpty() && !entry.getValue().equals(entry.getKey().defaultValue()))
        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Reads what {@link #text} wrote. */
  public static Settings parse(TextFile file) throws IOException {
    var values = new EnumMap<Setting, String>(Setting.class);
    var lines = file.lines();
    for (int i = 0; i < lines.size(); i++) {
      var line = lines.get(i).strip();
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      var setting = Arrays.stream(Setting.values()).filter(each -> line.startsWith(each.key() + "=")).findFirst();
      if (setting.isEmpty()) {
        throw file.error(i + 1, "unknown setting");
      }
      var value = line.substring(line.indexOf('=') + 1);
      var problem = setting.get().problem(value);
      if (problem.isPresent()) {
        throw file.error(i + 1, setting.get().key() + " must be " + problem.get());
      }
      values.put(setting.get(), value);
    }
    return new Settings(values);
  }

  public String text() {
    return Arrays.stream(Setting.values()).filter(values::containsKey).map(each -> each.key() + "=" + get(each) + "\n")
        .collect(Collectors.joining("", "# Written by keelson up. Change these settings with its flags.\n", ""));
  }

  public String get(Setting setting) {
    return values.getOrDefault(setting, setting.defaultValue());
  }

  /** Returns the value, or empty if the setting has its default. */
  public Optional<String> find(Setting setting) {
    return Optional.ofNullable(values.get(setting));
  }

  public boolean is(Setting setting) {
    return Boolean.parseBoolean(get(setting));
  }

  public int number(Setting setting) {
    return Integer.parseInt(get(setting));
  }

  public Settings with(Map<Setting, String> changes) {
    var all = new EnumMap<Setting, String>(Setting.class);
    all.putAll(values);
    all.putAll(changes);
    return new Settings(all);
  }

  boolean differs(Settings other, Setting setting) {
    return !get(setting).equals(other.get(setting));
  }
}
