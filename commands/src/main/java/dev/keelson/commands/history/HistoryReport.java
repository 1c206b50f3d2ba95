package dev.keelson.commands.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.GoQuote;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Prints the history of one object. */
final class HistoryReport {
  private final ObjectHistory history;
  private final PrintWriter out;
  /** Oldest first. */
  private final List<JsonNode> versions;

  HistoryReport(ObjectHistory history, PrintWriter out) {
    this.history = history;
    this.out = out;
    var response = history.versions();
    this.versions = response.path("versions").valueStream().toList().reversed();
    if (versions.isEmpty()) {
      throw new UserError(history.subject() + " does not exist, and has no changes since "
          + GoQuote.quote(response.path("since").asText()) + "; check the name and --namespace");
    }
  }

  int count() {
    return versions.size();
  }

  void printTable(int limit) {
    HistoryText.table(versions.subList(Math.max(0, count() - limit), count())).forEach(out::println);
  }

  void printYaml(long revision) {
    HistoryText.yaml(object(indexOf(revision))).forEach(out::println);
  }

  /** Prints a diff for each of the newest changes. */
  void printChanges(int limit) {
    for (int index = Math.max(0, count() - limit); index < count(); index++) {
      printChange(index);
      if (index + 1 < count()) {
        out.println();
      }
    }
  }

  void printChangeAt(long revision) {
    printChange(indexOf(revision));
  }

  /** @param to empty for the newest version */
  void printDiff(long from, Optional<Long> to) {
    HistoryText.diff(after(indexOf(from)), after(to.map(this::indexOf).orElse(count() - 1))).forEach(out::println);
  }

  private void printChange(int index) {
    out.println(HistoryText.title(versions.get(index)));
    boolean created = hasOperation(index, "create");
    if (!created && index == 0) {
      return;
    }
    try {
      HistoryText.diff(created ? Optional.empty() : after(index - 1), after(index)).forEach(out::println);
    } catch (Refusal refusal) {
      if (refusal.reason() != Reason.NOT_FOUND) {
        throw refusal;
      }
      out.println("no diff: " + refusal.text());
    }
  }

  private Optional<ObjectNode> after(int index) {
    return hasOperation(index, "delete") ? Optional.empty() : Optional.of(object(index));
  }

  private ObjectNode object(int index) {
    return history.object(versions.get(index).path("revision").asText());
  }

  private boolean hasOperation(int index, String operation) {
    return versions.get(index).path("operation").asText().equals(operation);
  }

  private int indexOf(long revision) {
    return IntStream.range(0, count()).filter(index -> versions.get(index).path("revision").asLong() == revision)
        .findFirst().orElseThrow(() -> new UserError("the object has no version at revision " + revision
            + "; run the command without --revision and --from to list its versions"));
  }
}
