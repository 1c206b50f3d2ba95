package dev.keelson.etcdctl.v3.report;

import com.google.protobuf.Message;
import dev.keelson.base.GoJson;

/** A response that can be printed in each format. */
public interface Report {
  void simple(SimpleOutput text);

  void fields(Fields fields);

  /** Returns the server's response, which the formats JSON and protobuf print unchanged. */
  Message message();

  default void json(GoJson json) {
    MessageJson.write(json, message());
  }

  /** Returns the response as a table. By default, this format is rejected. */
  default Table table() {
    throw Reporter.unsupported("table");
  }
}
