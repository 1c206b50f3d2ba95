package dev.keelson.setup.status;

import java.util.List;
import java.util.stream.Stream;

/** Aligns the columns of a command's output. */
public final class TextTable {
  private TextTable() {}

  /** Each line ends with a line break. */
  public static String of(List<String> header, Stream<List<String>> body) {
    var rows = Stream.concat(Stream.of(header), body).toList();
    var widths = new int[header.size()];
    for (var row : rows) {
      for (int i = 0; i < widths.length; i++) {
        widths[i] = Math.max(widths[i], row.get(i).length());
      }
    }
    var text = new StringBuilder();
    for (var row : rows) {
      for (int i = 0; i < widths.length; i++) {
        text.append(row.get(i)).append(i + 1 == widths.length ? "\n" : " ".repeat(widths[i] - row.get(i).length() + 2));
      }
    }
    return text.toString();
  }
}
