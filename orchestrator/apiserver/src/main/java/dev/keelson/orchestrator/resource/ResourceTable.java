package dev.keelson.orchestrator.resource;

import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.schema.StructShape;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads resources.tsv, whose header explains the columns. */
final class ResourceTable {
  private static final String FILE = "resources.tsv";
  private static final String NOTHING = "-";
  private static final String SINCE = "since=";

  private final Schema schema;
  private final Release release;

  /** Supplies a built-in kind's shape, which is always in memory. */
  private record Known(StructShape get) implements Supplier<StructShape> {}

  ResourceTable(Schema schema, Release release) {
    this.schema = schema;
    this.release = release;
  }

  List<Resource> read() {
    try (var file = ResourceTable.class.getResourceAsStream(FILE)) {
      if (file == null) {
        throw new IllegalStateException(FILE + " is not in the jar");
      }
      return new String(file.readAllBytes(), StandardCharsets.UTF_8).lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split("\t", -1))
          .map(this::resource)
          .toList();
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  private Resource resource(String[] row) {
    var kind = row[2];
    var names = new Names(row[3], kind.toLowerCase(Locale.ROOT), kind, list(row[6]), list(row[7]));
    var place = new Place(row[4].equals("ns"), row[9].equals(NOTHING) ? "" : row[9]);
    return new Resource(
        GroupVersion.of(row[0]), names, place, Verb.of(row[5]), list(row[8]), traits(row[10]),
        new Known(shape(row[1], kind)), Optional.empty());
  }

  private StructShape shape(String groupVersion, String kind) {
    return schema.type(groupVersion, kind)
        .orElseThrow(() -> new IllegalStateException("no schema for " + groupVersion + " " + kind));
  }

  private Set<Trait> traits(String cell) {
    return list(cell).stream().flatMap(this::trait).collect(Collectors.toSet());
  }

  private Stream<Trait> trait(String name) {
    if (name.startsWith(SINCE)) {
      return release.atLeast(Release.parse(name.substring(SINCE.length()))) ? Stream.empty() : Stream.of(Trait.HIDDEN);
    }
    var limited = name.split("<|>=", -1);
    if (limited.length > 1) {
      return release.atLeast(Release.parse(limited[1])) == name.contains(">=") ? trait(limited[0]) : Stream.empty();
    }
    return Stream.of(Trait.valueOf(name.toUpperCase(Locale.ROOT)));
  }

  private static List<String> list(String cell) {
    return cell.equals(NOTHING) ? List.of() : List.of(cell.split(",", -1));
  }
}
