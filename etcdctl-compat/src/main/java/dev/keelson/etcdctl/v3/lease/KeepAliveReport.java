package dev.keelson.etcdctl.v3.lease;

import com.google.protobuf.Message;
import dev.keelson.api.proto.etcd.LeaseKeepAliveResponse;
import dev.keelson.base.GoJson;
import dev.keelson.etcdctl.v3.report.Fields;
import dev.keelson.etcdctl.v3.report.Report;
import dev.keelson.etcdctl.v3.report.SimpleOutput;

/** Prints the result of a renewal. */
record KeepAliveReport(LeaseKeepAliveResponse answer) implements Report {
  @Override
  public void simple(SimpleOutput text) {
    text.line("lease " + LeaseText.id(answer.getID()) + " keepalived with TTL(" + answer.getTTL() + ")");
  }

  @Override
  public void fields(Fields fields) {
    fields.header(answer.getHeader()).number("ID", answer.getID()).number("TTL", answer.getTTL());
  }

  @Override
  public void json(GoJson json) {
    LeaseText.open(json, answer.getHeader()).name("ID").number(answer.getID()).name("TTL").number(answer.getTTL())
        .closeObject();
  }

  @Override
  public Message message() {
    return LeaseText.protobuf(answer.getHeader());
  }
}
