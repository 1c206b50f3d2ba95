package dev.keelson.agent.runtime.containerd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.base.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Checks drop-ins with {@code containerd config dump}. containerd ignores keys that it does not know, but omits them
 * from the dump, so the check needs no list of the keys of each version.
 */
final class ConfigDump {
  /** Matches the line number in the error messages of containerd 1.x and 2.x. */
  private static final Pattern POSITION = Pattern.compile("\\((\\d+), \\d+\\): |at row (\\d+) column \\d+: ");

  private final ObjectNode base;
  private final Path scratch;
  private final List<String> plugins;

  private ConfigDump(ObjectNode base, Path scratch, List<String> plugins) {
    this.base = base;
    this.scratch = scratch;
    this.plugins = plugins;
  }

  /** @param scratch a directory for temporary files */
  static ConfigDump open(ObjectNode base, Path scratch) throws IOException, InterruptedException {
    return new ConfigDump(base, scratch, names(dump(Toml.text(base), scratch).path("plugins")));
  }

  private static ObjectNode dump(String text, Path scratch) throws IOException, InterruptedException {
    var file = Files.createDirectories(scratch).resolve("check.toml");
    AtomicFile.writeSecret(file, text);
    try {
      return Toml.parse(Tools.HOST.run("containerd", "--config", file.toString(), "config", "dump"));
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private static List<String> names(JsonNode table) {
    return table.propertyStream().map(Map.Entry::getKey).toList();
  }

  boolean hasSnapshotter(String name) {
    return plugins.contains("io.containerd.snapshotter.v1." + name);
  }

  /** Refuses unknown plugins and keys, and values of the wrong type. */
  void check(DropIn dropIn) throws IOException, InterruptedException {
    for (var plugin : dropIn.settings().path("plugins").properties()) {
      if (!plugins.contains(plugin.getKey()) && Toml.keys(plugin.getValue()).findAny().isPresent()) {
        throw dropIn.error("the installed containerd has no plugin " + plugin.getKey()
            + DropIn.suggestion(plugin.getKey(), plugins));
      }
    }
    var merged = base.deepCopy();
    Toml.merge(merged, dropIn.settings());
    var text = Toml.text(merged);
    ObjectNode dump;
    try {
      dump = dump(text, scratch);
    } catch (ToolFailure refused) {
      throw dropIn.error("containerd refuses it: " + cause(String.valueOf(refused.getMessage()), text));
    }
    requireKeys(dropIn, dump);
  }

  static void requireKeys(DropIn dropIn, ObjectNode dump) throws IOException {
    for (var key : Toml.keys(dropIn.settings()).toList()) {
      for (int i = 0; i < key.size(); i++) {
        var table = Toml.at(dump, key.subList(0, i));
        if (!table.has(key.get(i)) && !isMigrated(key.get(i), Toml.at(dropIn.settings(), key), table)) {
          throw dropIn.error("the installed containerd has no setting " + Toml.name(key.subList(0, i + 1))
              + DropIn.suggestion(key.get(i), names(table)));
        }
      }
    }
  }

  /** Whether a setting has its effect although 2.x renames or drops its key when it loads. */
  private static boolean isMigrated(String key, JsonNode value, JsonNode table) {
    return switch (key) {
      case "sandbox_mode" -> table.has("sandboxer");
      case "bin_dir" -> table.path("bin_dirs").path(0).equals(value);
      case "enable_cdi" -> value.booleanValue() && table.has("cdi_spec_dirs"); // always on since 2.4
      default -> false;
    };
  }

  /** Extracts containerd's message, with the key in place of a line number in a file that nobody sees. */
  private static String cause(String failure, String text) {
    var message = failure.lines().toList().getLast().replaceFirst("^.*?containerd: ", "");
    var position = POSITION.matcher(message);
    if (!position.find()) {
      return message;
    }
    int line = Integer.parseInt(position.group(position.group(1) == null ? 2 : 1));
    return text.lines().skip(Math.max(0, line - 1)).findFirst().map(setting -> setting.replaceFirst(" = .*", ": "))
        .orElse("") + message.substring(position.end());
  }
}
