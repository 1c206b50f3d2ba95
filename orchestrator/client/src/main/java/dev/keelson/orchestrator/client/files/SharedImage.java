package dev.keelson.orchestrator.client.files;

import java.util.List;
import java.util.stream.Stream;

/**
 * An entry of the catalog that is the archive of one image for one architecture.
 *
 * @param name with registry and tag
 */
public record SharedImage(String name, String architecture, FileCatalog.Entry entry) {
  private static final String KIND = "image";

  public static String entryName(String name, String architecture) {
    return KIND + "/" + architecture + "/" + name;
  }

  public static List<SharedImage> in(FileCatalog.Snapshot catalog) {
    return catalog.entries().stream().flatMap(entry -> {
      var parts = entry.name().split("/", 3);
      return parts.length == 3 && parts[0].equals(KIND) ? Stream.of(new SharedImage(parts[2], parts[1], entry))
          : Stream.empty();
    }).toList();
  }
}
