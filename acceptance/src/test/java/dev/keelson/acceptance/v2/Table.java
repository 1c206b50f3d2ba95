package dev.keelson.acceptance.v2;

import dev.keelson.acceptance.transcript.Transcript;
import java.nio.file.Path;
import java.util.List;

/**
 * Requests, and what a real etcd 3.4.23 answered. Indexes count from the start of a section; {@code ~} is a directory
 * of its own.
 */
final class Table {
  private static final Path FILES = Path.of("src", "test", "resources", "v2");
  private static final String KEYS = "/v2/keys";

  private Table() {}

  /** A request line, and the answer line below it. */
  record Row(String line, String answer) {
    /** {@code user:password METHOD path?query body}; the first and the last are optional, as is {@code /v2/keys}. */
    Request request() {
      int blank = line.indexOf(' ');
      int colon = line.indexOf(':');
      return colon >= 0 && colon < blank
          ? request(line.substring(blank + 1)).by(line.substring(0, blank))
          : request(line);
    }

    private static Request request(String line) {
      var words = line.split(" ", 3);
      var target = words[1].split("\\?", 2);
      var path = target[0].startsWith("/v2/") ? target[0]
          : KEYS + (target[0].startsWith("~") ? "/" + target[0] : target[0]);
      var query = target.length > 1 ? target[1] : "";
      if (words.length < 3) {
        return Request.of(words[0], path, query);
      }
      return path.startsWith(KEYS)
          ? Request.form(words[0], path, query, words[2])
          : new Request(words[0], path, query, "application/json", words[2]);
    }
  }

  /** Rows that belong together. */
  record Section(String title, List<Row> rows) {}

  static List<Section> read(String name) {
    return Transcript.read(FILES.resolve(name)).sections().stream()
        .map(section -> new Section(section.title(), section.entries().stream()
            .map(entry -> new Row(entry.command(), String.join("\n", entry.answer()))).toList()))
        .toList();
  }
}
