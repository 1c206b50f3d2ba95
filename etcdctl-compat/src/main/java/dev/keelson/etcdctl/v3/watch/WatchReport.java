package dev.keelson.etcdctl.v3.watch;

import dev.keelson.api.proto.etcd.WatchResponse;
import dev.keelson.base.GoJson;
import dev.keelson.etcdctl.v3.report.Fields;
import dev.keelson.etcdctl.v3.report.MessageJson;
import dev.keelson.etcdctl.v3.report.Report;
import dev.keelson.etcdctl.v3.report.SimpleOutput;

/** Prints events, and messages about the watch itself. */
record WatchReport(WatchResponse message) implements Report {
  @Override
  public void simple(SimpleOutput text) {
    for (var event : message.getEventsList()) {
      text.line(event.getType().toString());
      if (event.hasPrevKv()) {
        text.keyValue(event.getPrevKv());
      }
      text.keyValue(event.getKv());
    }
  }

  @Override
  public void fields(Fields fields) {
    fields.header(message.getHeader());
    for (var event : message.getEventsList()) {
      fields.raw("Type", event.getType().toString());
      if (event.hasPrevKv()) {
        fields.keyValue("Prev", event.getPrevKv());
      }
      fields.keyValue("", event.getKv());
    }
  }

  /** Writes the Go client's struct, which differs from the server's message. */
  @Override
  public void json(GoJson json) {
    MessageJson.write(json.openObject().name("Header"), message.getHeader());
    json.name("Events");
    if (message.getEventsCount() == 0) {
      json.literal("null");
    } else {
      json.openArray();
      message.getEventsList().forEach(event -> MessageJson.write(json, event));
      json.closeArray();
    }
    json.name("CompactRevision").number(message.getCompactRevision()).name("Canceled").bool(message.getCanceled())
        .name("Created").bool(message.getCreated()).closeObject();
  }
}
