package dev.keelson.agent.program.crictl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.agent.runtime.cri.CriFailure;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The flags that choose how pods, containers or images are listed. */
final class ListFlags {
  /** The names are those on the command line. */
  enum Output { table, json, yaml }

  @Option(names = {"-o", "--output"}, paramLabel = "FORMAT",
      description = "Output format: ${COMPLETION-CANDIDATES} (default: table).")
  Output output = Output.table;

  @Option(names = {"-q", "--quiet"}, description = "Print only IDs.")
  boolean quiet;

  @Option(names = {"-v", "--verbose"}, description = "Print several lines for each item instead of a table.")
  boolean verbose;

  @Option(names = "--no-trunc", description = "Do not shorten IDs.")
  boolean noTruncation;

  String id(String id) {
    return noTruncation ? id : Formats.shortId(id);
  }

  /**
   * How to print one kind of item.
   *
   * @param field the name of the list in a JSON or YAML document
   * @param describe prints the lines of {@code --verbose}
   */
  record Kind<T>(String field, Function<T, JsonNode> json, Function<T, String> id, Consumer<T> describe) {}

  /** The rows of a table, beginning with the headings. Building them may need the runtime. */
  interface Table {
    List<List<String>> rows() throws CriFailure;
  }

  <T> void print(PrintStream out, List<T> items, Kind<T> kind, Table table) throws CriFailure, IOException {
    if (output != Output.table) {
      printDocument(out, items, kind);
    } else if (quiet) {
      items.stream().map(kind.id()).forEach(out::println);
    } else if (verbose) {
      items.forEach(kind.describe());
    } else {
      Formats.printTable(out, table.rows());
    }
  }

  private <T> void printDocument(PrintStream out, List<T> items, Kind<T> kind) throws IOException {
    var document = JsonNodeFactory.instance.objectNode();
    document.putArray(kind.field()).addAll(items.stream().map(kind.json()).toList());
    if (output == Output.json) {
      Documents.printJson(out, document);
    } else {
      Documents.printYaml(out, document);
    }
  }
}
