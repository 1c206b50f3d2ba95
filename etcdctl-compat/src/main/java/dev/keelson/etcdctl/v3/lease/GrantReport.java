package dev.keelson.etcdctl.v3.lease;

import com.google.protobuf.Message;
import dev.keelson.api.proto.etcd.LeaseGrantResponse;
import dev.keelson.base.GoJson;
import dev.keelson.etcdctl.v3.report.Fields;
import dev.keelson.etcdctl.v3.report.Report;
import dev.keelson.etcdctl.v3.report.SimpleOutput;

/** Prints the result of a grant. */
record GrantReport(LeaseGrantResponse answer) implements Report {
  @Override
  public void simple(SimpleOutput text) {
    text.line("lease " + LeaseText.id(answer.getID()) + " granted with TTL(" + answer.getTTL() + "s)");
  }

  @Override
  public void fields(Fields fields) {
    fields.header(answer.getHeader()).number("ID", answer.getID()).number("TTL", answer.getTTL());
  }

  @Override
  public void json(GoJson json) {
    LeaseText.open(json, answer.getHeader()).name("ID").number(answer.getID()).name("TTL").number(answer.getTTL())
        .name("Error").text(answer.getError()).closeObject();
  }

  @Override
  public Message message() {
    return LeaseText.protobuf(answer.getHeader());
  }
}
