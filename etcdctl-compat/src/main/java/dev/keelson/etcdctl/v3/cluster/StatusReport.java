package dev.keelson.etcdctl.v3.cluster;

import com.google.protobuf.Message;
import dev.keelson.api.proto.etcd.StatusResponse;
import dev.keelson.base.GoJson;
import dev.keelson.etcdctl.v3.report.ByteSize;
import dev.keelson.etcdctl.v3.report.Fields;
import dev.keelson.etcdctl.v3.report.MessageJson;
import dev.keelson.etcdctl.v3.report.Report;
import dev.keelson.etcdctl.v3.report.Reporter;
import dev.keelson.etcdctl.v3.report.SimpleOutput;
import dev.keelson.etcdctl.v3.report.Table;
import java.util.ArrayList;
import java.util.List;

/** Prints the status of members. */
record StatusReport(List<Entry> entries) implements Report {
  /** One endpoint and its response. */
  record Entry(String endpoint, StatusResponse status) {
    List<String> row() {
      return List.of(
          endpoint,
          Long.toHexString(status.getHeader().getMemberId()),
          status.getVersion(),
          ByteSize.format(status.getDbSize()),
          Boolean.toString(status.getLeader() == status.getHeader().getMemberId()),
          Boolean.toString(status.getIsLearner()),
          Long.toUnsignedString(status.getRaftTerm()),
          Long.toUnsignedString(status.getRaftIndex()),
          Long.toUnsignedString(status.getRaftAppliedIndex()),
          String.join(", ", status.getErrorsList()));
    }
  }

  StatusReport {
    entries = List.copyOf(entries);
  }

  @Override
  public void simple(SimpleOutput text) {
    entries.forEach(entry -> text.line(String.join(", ", row(entry))));
  }

  @Override
  public Table table() {
    var titles = new ArrayList<>(List.of("endpoint", "ID", "version", "db size", "is leader", "is learner", "raft term",
        "raft index", "raft applied index", "errors"));
    if (isDowngrading()) {
      titles.addAll(List.of("downgrade target version", "downgrade enabled"));
    }
    return new Table(titles, entries.stream().map(this::row).toList());
  }

  /** The columns of a downgrade appear only during one, because scripts expect the columns of etcdctl 3.4. */
  private boolean isDowngrading() {
    return entries.stream().anyMatch(entry -> entry.status().getDowngradeInfo().getEnabled());
  }

  private List<String> row(Entry entry) {
    var row = new ArrayList<>(entry.row());
    if (isDowngrading()) {
      var downgrade = entry.status().getDowngradeInfo();
      row.addAll(List.of(downgrade.getTargetVersion(), Boolean.toString(downgrade.getEnabled())));
    }
    return row;
  }

  @Override
  public void fields(Fields fields) {
    for (var entry : entries) {
      var status = entry.status();
      fields.header(status.getHeader())
          .quoted("Version", status.getVersion())
          .number("DBSize", status.getDbSize())
          .raw("Leader", Long.toUnsignedString(status.getLeader()))
          .bool("IsLearner", status.getIsLearner())
          .raw("RaftIndex", Long.toUnsignedString(status.getRaftIndex()))
          .raw("RaftTerm", Long.toUnsignedString(status.getRaftTerm()))
          .raw("RaftAppliedIndex", Long.toUnsignedString(status.getRaftAppliedIndex()))
          .raw("Errors", "[" + String.join(" ", status.getErrorsList()) + "]")
          .quoted("Endpoint", entry.endpoint());
      if (status.getDowngradeInfo().getEnabled()) {
        fields.quoted("DowngradeTargetVersion", status.getDowngradeInfo().getTargetVersion())
            .bool("DowngradeEnabled", true);
      }
      fields.blankLine();
    }
  }

  @Override
  public void json(GoJson json) {
    json.openArray();
    for (var entry : entries) {
      json.openObject().name("Endpoint").text(entry.endpoint()).name("Status");
      // Scripts compare this with the output of 3.4, which does not have the newer fields.
      MessageJson.write(json, entry.status().getDowngradeInfo().getEnabled() ? entry.status()
          : entry.status().toBuilder().clearStorageVersion().clearDbSizeQuota().clearDowngradeInfo().build());
      json.closeObject();
    }
    json.closeArray();
  }

  @Override
  public Message message() {
    throw Reporter.unsupported("protobuf");
  }
}
