package dev.keelson.etcdctl.v3.cluster;

import com.google.protobuf.Message;
import dev.keelson.api.proto.etcd.ResponseHeader;
import dev.keelson.etcdctl.v3.report.Fields;
import dev.keelson.etcdctl.v3.report.Report;
import dev.keelson.etcdctl.v3.report.SimpleOutput;

/** Prints the result of a membership change. */
record MemberChangeReport(String change, long member, ResponseHeader header, Message message) implements Report {
  @Override
  public void simple(SimpleOutput text) {
    var relation = change.equals("added") ? " to" : change.equals("removed") ? " from" : " in";
    text.line("Member " + padded(member) + " " + change + relation + " cluster " + padded(header.getClusterId()));
  }

  @Override
  public void fields(Fields fields) {
    fields.header(header);
    if (change.equals("added")) {
      fields.raw("MemberID", Long.toUnsignedString(member));
    }
  }

  /** Formats like Go's {@code %16x}. */
  private static String padded(long id) {
    var digits = Long.toHexString(id);
    return " ".repeat(16 - digits.length()) + digits;
  }
}
