package dev.keelson.etcdctl.v3.cluster;

import com.google.protobuf.Message;
import dev.keelson.base.GoJson;
import dev.keelson.etcdctl.terminal.Terminal;
import dev.keelson.etcdctl.v3.report.Fields;
import dev.keelson.etcdctl.v3.report.Report;
import dev.keelson.etcdctl.v3.report.Reporter;
import dev.keelson.etcdctl.v3.report.SimpleOutput;
import dev.keelson.etcdctl.v3.report.Table;
import java.util.List;

/** Prints which endpoints are healthy. The simple format writes to the standard error in any case, as etcdctl does. */
record HealthReport(List<Entry> entries, Terminal terminal) implements Report {
  /** One endpoint; {@code error} is empty when it is healthy. */
  record Entry(String endpoint, boolean healthy, String took, String error) {
    List<String> row() {
      return List.of(endpoint, Boolean.toString(healthy), took, error);
    }
  }

  HealthReport {
    entries = List.copyOf(entries);
  }

  @Override
  public void simple(SimpleOutput text) {
    for (var entry : entries) {
      terminal.printError(entry.healthy()
          ? entry.endpoint() + " is healthy: successfully committed proposal: took = " + entry.took()
          : entry.endpoint() + " is unhealthy: failed to commit proposal: " + entry.error());
    }
  }

  @Override
  public Table table() {
    return new Table(List.of("endpoint", "health", "took", "error"), entries.stream().map(Entry::row).toList());
  }

  @Override
  public void fields(Fields fields) {
    for (var entry : entries) {
      fields.quoted("Endpoint", entry.endpoint())
          .bool("Health", entry.healthy())
          .raw("Took", entry.took())
          .raw("Error", entry.error())
          .blankLine();
    }
  }

  @Override
  public void json(GoJson json) {
    json.openArray();
    for (var entry : entries) {
      json.openObject().name("endpoint").text(entry.endpoint()).name("health").bool(entry.healthy());
      json.name("took").text(entry.took());
      if (!entry.error().isEmpty()) {
        json.name("error").text(entry.error());
      }
      json.closeObject();
    }
    json.closeArray();
  }

  @Override
  public Message message() {
    throw Reporter.unsupported("protobuf");
  }
}
