package dev.keelson.etcdctl.v3.cluster;

import com.google.protobuf.Message;
import dev.keelson.api.proto.etcd.HashKVResponse;
import dev.keelson.base.GoJson;
import dev.keelson.etcdctl.v3.report.Fields;
import dev.keelson.etcdctl.v3.report.MessageJson;
import dev.keelson.etcdctl.v3.report.Report;
import dev.keelson.etcdctl.v3.report.Reporter;
import dev.keelson.etcdctl.v3.report.SimpleOutput;
import dev.keelson.etcdctl.v3.report.Table;
import java.util.List;

/** Prints the hash of each member's history, which is equal on members at the same revision. */
record HashReport(List<Entry> entries) implements Report {
  /** One endpoint and its response. */
  record Entry(String endpoint, HashKVResponse answer) {
    List<String> row() {
      return List.of(endpoint, Integer.toUnsignedString(answer.getHash()));
    }
  }

  HashReport {
    entries = List.copyOf(entries);
  }

  @Override
  public void simple(SimpleOutput text) {
    entries.forEach(entry -> text.line(String.join(", ", entry.row())));
  }

  @Override
  public Table table() {
    return new Table(List.of("endpoint", "hash"), entries.stream().map(Entry::row).toList());
  }

  @Override
  public void fields(Fields fields) {
    for (var entry : entries) {
      fields.header(entry.answer().getHeader())
          .quoted("Endpoint", entry.endpoint())
          .raw("Hash", Integer.toUnsignedString(entry.answer().getHash()))
          .blankLine();
    }
  }

  @Override
  public void json(GoJson json) {
    json.openArray();
    for (var entry : entries) {
      json.openObject().name("Endpoint").text(entry.endpoint());
      MessageJson.write(json.name("HashKV"), entry.answer().toBuilder().clearHashRevision().build());
      json.closeObject();
    }
    json.closeArray();
  }

  @Override
  public Message message() {
    throw Reporter.unsupported("protobuf");
  }
}
