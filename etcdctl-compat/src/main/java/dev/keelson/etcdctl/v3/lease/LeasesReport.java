package dev.keelson.etcdctl.v3.lease;

import com.google.protobuf.Message;
import dev.keelson.api.proto.etcd.LeaseLeasesResponse;
import dev.keelson.base.GoJson;
import dev.keelson.etcdctl.v3.report.Fields;
import dev.keelson.etcdctl.v3.report.Report;
import dev.keelson.etcdctl.v3.report.SimpleOutput;

/** Prints all leases. */
record LeasesReport(LeaseLeasesResponse answer) implements Report {
  @Override
  public void simple(SimpleOutput text) {
    text.line("found " + answer.getLeasesCount() + " leases");
    answer.getLeasesList().forEach(lease -> text.line(LeaseText.id(lease.getID())));
  }

  @Override
  public void fields(Fields fields) {
    fields.header(answer.getHeader());
    answer.getLeasesList().forEach(lease -> fields.number("ID", lease.getID()));
  }

  @Override
  public void json(GoJson json) {
    LeaseText.open(json, answer.getHeader()).name("leases").openArray();
    answer.getLeasesList().forEach(lease -> json.openObject().name("id").number(lease.getID()).closeObject());
    json.closeArray().closeObject();
  }

  @Override
  public Message message() {
    return LeaseText.protobuf(answer.getHeader());
  }
}
