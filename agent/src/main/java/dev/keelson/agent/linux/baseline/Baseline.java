package dev.keelson.agent.linux.baseline;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records a machine's state from before its first agent started, as named lists and maps in a file of the data
 * directory. The kernel's state is kept apart from the rest, because a reboot resets it. Not thread-safe: used by the
 * thread that starts or resets the agent.
 */
public final class Baseline {
  public static final String FILE = "baseline.json";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final ObjectNode root;

  /** How long a recorded value stays valid. */
  public enum Scope {
    DISK,
    BOOT
  }

  private Baseline(ObjectNode root) {
    this.root = root;
  }

  /**
   * Reads the record of a data directory, without what is from an earlier boot. It is empty if the file is missing:
   * agents of earlier releases recorded nothing.
   *
   * @throws IOException if the file is damaged or unreadable
   */
  public static Baseline read(Path data, String bootId) throws IOException {
    var file = data.resolve(FILE);
    var root = Files.exists(file) ? parse(file) : JSON.createObjectNode();
    if (!root.path("bootId").asText().equals(bootId)) {
      root.put("bootId", bootId).remove(Scope.BOOT.name());
    }
    return new Baseline(root);
  }

  private static ObjectNode parse(Path file) throws IOException {
    var bytes = Files.readAllBytes(file);
    try {
      if (JSON.readTree(bytes) instanceof ObjectNode stored) {
        return stored;
      }
    } catch (IOException malformed) {
      // Reported below.
    }
    throw new IOException(file + " is damaged: restore it, or delete it; without it, \"keelson reset\" cannot restore"
        + " the kernel settings, rules and files that the machine had before");
  }

  public boolean has(Scope scope) {
    return root.has(scope.name());
  }

  public List<String> list(Scope scope, String name) {
    return root.path(scope.name()).path(name).valueStream().map(JsonNode::asText).toList();
  }

  public Map<String, String> map(Scope scope, String name) {
    var values = new TreeMap<String, String>();
    root.path(scope.name()).path(name).forEachEntry((key, value) -> values.put(key, value.asText()));
    return values;
  }

  public void put(Scope scope, String name, Collection<String> values) {
    values.forEach(root.withObjectProperty(scope.name()).putArray(name)::add);
  }

  public void put(Scope scope, String name, Map<String, String> values) {
    values.forEach(root.withObjectProperty(scope.name()).putObject(name)::put);
  }

  public void write(Path data) throws IOException {
    AtomicFile.at(data.resolve(FILE)).write(JSON.writeValueAsBytes(root));
  }
}
