package dev.keelson.bench.report;

import java.util.function.Consumer;

/** The outputs of a run: {@code document} gets Markdown, and {@code progress} gets progress messages. */
public record Report(Consumer<String> document, Consumer<String> progress) {
  /** Prints a section, in which {@code method} says how the results were measured. */
  public void table(String heading, String method, Table table) {
    document.accept("\n" + section(heading, method, table));
  }

  static String section(String heading, String method, Table table) {
    return "## " + heading + "\n\n" + method.strip() + "\n\n" + table.markdown() + "\n";
  }
}
