package dev.keelson.orchestrator.openapi;

import static java.util.Objects.requireNonNull;

import dev.keelson.orchestrator.schema.StructShape;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The possible values of text fields, from {@code enumerations.tsv}. Validation has its own lists. */
final class Enumerations {
  private static final String FILE = "/dev/keelson/orchestrator/schema/enumerations.tsv";

  private final Map<String, List<String>> values = new HashMap<>();

  Enumerations() {
    new String(read(), StandardCharsets.UTF_8).lines().filter(line -> !line.startsWith("#")).forEach(this::add);
  }

  static byte[] read() {
    try (var file = requireNonNull(Enumerations.class.getResourceAsStream(FILE), FILE)) {
      return file.readAllBytes();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private void add(String line) {
    int end = line.lastIndexOf('\t');
    values.put(line.substring(0, end), List.of(line.substring(end + 1, line.length() - 1).split(",", -1)));
  }

  /** The values of the field or, if it is a list, of its items. Empty if any value is possible. */
  List<String> of(StructShape struct, String field) {
    return values.getOrDefault(struct.groupVersion() + "\t" + struct.type() + "\t" + field, List.of());
  }
}
