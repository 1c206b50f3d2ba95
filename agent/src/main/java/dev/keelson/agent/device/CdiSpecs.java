package dev.keelson.agent.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.base.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * Reads the files in which drivers describe devices (Container Device Interface), for runtimes that do not.
 *
 * @param directories in ascending order of precedence
 */
public record CdiSpecs(List<Path> directories) {
  public static final CdiSpecs DEFAULT = new CdiSpecs(List.of(Path.of("/etc/cdi"), Path.of("/var/run/cdi")));

  /**
   * Returns the {@code containerEdits} of the devices, each preceded by the edits common to its spec file.
   *
   * @param names such as {@code example.com/gpu=gpu0}
   */
  public List<JsonNode> edits(List<String> names) throws DeviceFailure {
    var unreadable = new ArrayList<String>();
    var specs = new ArrayList<JsonNode>();
    directories.reversed().forEach(directory -> read(directory, specs, unreadable));
    var edits = new LinkedHashSet<JsonNode>();
    for (var name : names) {
      edits.addAll(specs.stream().flatMap(spec -> spec.path("devices").valueStream()
          .filter(device -> name.equals(spec.path("kind").asText() + "=" + device.path("name").asText()))
          .map(device -> List.of(spec.path("containerEdits"), device.path("containerEdits"))))
          .findFirst().orElseThrow(() -> new DeviceFailure("unresolvable CDI device " + name + ": no file in "
              + directories + " describes it" + (unreadable.isEmpty() ? "" : "; unreadable: " + unreadable))));
    }
    return List.copyOf(edits);
  }

  /** The damaged file of one driver does not affect the devices of others. */
  private static void read(Path directory, List<JsonNode> specs, List<String> unreadable) {
    try {
      for (var file : OwnedFiles.entries(directory)) {
        try {
          if (file.toString().endsWith(".json")) {
            specs.add(new ObjectMapper().readTree(TextFile.bytes(file)));
          } else if (file.toString().endsWith(".yaml")) {
            specs.add(new YAMLMapper().readTree(TextFile.bytes(file)));
          }
        } catch (IOException damaged) {
          unreadable.add(file.toString());
        }
      }
    } catch (IOException failed) {
      unreadable.add(directory.toString());
    }
  }
}
