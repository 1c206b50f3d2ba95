package dev.keelson.etcdctl.v3.kv;

import dev.keelson.api.proto.etcd.RangeResponse;
import dev.keelson.etcdctl.v3.report.Fields;
import dev.keelson.etcdctl.v3.report.Report;
import dev.keelson.etcdctl.v3.report.SimpleOutput;

/** Prints the result of a get. Omitted values leave empty lines, so scripts find a key on every other line. */
public record RangeReport(RangeResponse message, boolean valuesOnly) implements Report {
  @Override
  public void simple(SimpleOutput text) {
    for (var pair : message.getKvsList()) {
      if (!valuesOnly) {
        text.key(pair);
      }
      text.value(pair);
    }
  }

  @Override
  public void fields(Fields fields) {
    fields.header(message.getHeader());
    message.getKvsList().forEach(pair -> fields.keyValue("", pair));
    fields.bool("More", message.getMore()).number("Count", message.getCount());
  }
}
