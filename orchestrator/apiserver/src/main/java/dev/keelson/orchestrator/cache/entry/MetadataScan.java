package dev.keelson.orchestrator.cache.entry;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.value.frozen.JsonCursor;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Finds, in one pass over an object's JSON, its labels and the position for its revision.
 *
 * <p>Objects are stored without {@code resourceVersion}, as in kube-apiserver. It is inserted behind the fields that Go
 * writes before it, so the result is identical to kube-apiserver's.
 */
final class MetadataScan {
  private static final Set<String> BEFORE_REVISION = Set.of("name", "generateName", "namespace", "selfLink", "uid");
  private static final String NAME = "\"resourceVersion\":\"";

  private final byte[] json;
  private Map<String, String> labels = Map.of();
  private String generateName = "";
  private int metadataAt = -1;
  private boolean metadataEmpty;
  private int predecessorEnd = -1;
  private int valueStart = -1;
  private int valueEnd = -1;

  private MetadataScan(byte[] json) {
    this.json = json;
  }

  /** Throws {@link IllegalArgumentException} unless the text is a JSON object with metadata. */
  static MetadataScan of(byte[] json) {
    var scan = new MetadataScan(json);
    scan.object(new JsonCursor(json));
    if (scan.metadataAt < 0) {
      throw new IllegalArgumentException("no metadata");
    }
    return scan;
  }

  String generateName() {
    return generateName;
  }

  Entry entry(String key, long revision) {
    if (valueStart >= 0) {
      return spliced(key, revision, valueStart, "\"", "\"", valueEnd);
    }
    if (predecessorEnd >= 0) {
      return spliced(key, revision, predecessorEnd, "," + NAME, "\"", predecessorEnd);
    }
    return spliced(key, revision, metadataAt, NAME, metadataEmpty ? "\"" : "\",", metadataAt);
  }

  /** Replaces the bytes from headEnd to tail by {@code before}, the revision and {@code after}. */
  private Entry spliced(String key, long revision, int headEnd, String before, String after, int tail) {
    byte[] middle = ascii(before + revision + after);
    byte[] bytes = Arrays.copyOf(json, headEnd + middle.length + json.length - tail);
    System.arraycopy(middle, 0, bytes, headEnd, middle.length);
    System.arraycopy(json, tail, bytes, headEnd + middle.length, json.length - tail);
    return new Entry(key, revision, bytes, headEnd + before.length(), labels, Map.of());
  }

  private void object(JsonCursor cursor) {
    for (boolean more = cursor.firstMember(); more; more = cursor.nextMember()) {
      if (cursor.name().equals("metadata") && cursor.peek() == '{') {
        metadataAt = cursor.position() + 1;
        metadata(cursor);
      } else {
        cursor.skipValue();
      }
    }
    cursor.finish();
  }

  private void metadata(JsonCursor cursor) {
    metadataEmpty = true;
    for (boolean more = cursor.firstMember(); more; more = cursor.nextMember()) {
      metadataEmpty = false;
      String name = cursor.name();
      if (cursor.peek() == '{' && name.equals("labels")) {
        labels = labels(cursor.value());
        continue;
      }
      int start = cursor.position();
      if (name.equals("generateName")) {
        generateName = cursor.value().asText("");
      } else {
        cursor.skipValue();
      }
      if (name.equals("resourceVersion")) {
        valueStart = start;
        valueEnd = cursor.position();
      } else if (BEFORE_REVISION.contains(name)) {
        predecessorEnd = cursor.position();
      }
    }
  }

  private static Map<String, String> labels(JsonNode labels) {
    var read = new HashMap<String, String>();
    labels.forEachEntry((name, value) -> read.put(name, value.asText("")));
    return Map.copyOf(read);
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
