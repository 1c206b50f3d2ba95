package dev.keelson.etcdctl.v3.lease;

import com.google.protobuf.Message;
import dev.keelson.api.proto.etcd.LeaseTimeToLiveResponse;
import dev.keelson.base.GoJson;
import dev.keelson.etcdctl.v3.report.Fields;
import dev.keelson.etcdctl.v3.report.MessageJson;
import dev.keelson.etcdctl.v3.report.Report;
import dev.keelson.etcdctl.v3.report.SimpleOutput;
import dev.keelson.etcdctl.v3.session.Words;
import java.util.stream.Collectors;

/** Prints the remaining time of a lease, and its keys if requested. */
record TimeToLiveReport(LeaseTimeToLiveResponse answer, boolean withKeys) implements Report {
  @Override
  public void simple(SimpleOutput text) {
    var id = LeaseText.id(answer.getID());
    if (answer.getGrantedTTL() == 0 && answer.getTTL() == -1) {
      text.line("lease " + id + " already expired");
      return;
    }
    var keys = answer.getKeysList().stream().map(Words::text).collect(Collectors.joining(" "));
    text.line("lease " + id + " granted with TTL(" + answer.getGrantedTTL() + "s), remaining(" + answer.getTTL() + "s)"
        + (withKeys ? ", attached keys([" + keys + "])" : ""));
  }

  @Override
  public void fields(Fields fields) {
    fields.header(answer.getHeader())
        .number("ID", answer.getID())
        .number("TTL", answer.getTTL())
        .number("GrantedTTL", answer.getGrantedTTL());
    answer.getKeysList().forEach(key -> fields.quoted("Key", key));
  }

  @Override
  public void json(GoJson json) {
    LeaseText.open(json, answer.getHeader()).name("id").number(answer.getID()).name("ttl").number(answer.getTTL())
        .name("granted-ttl").number(answer.getGrantedTTL()).name("keys");
    if (answer.getKeysCount() == 0) {
      json.literal("null");
    } else {
      json.openArray();
      answer.getKeysList().forEach(key -> MessageJson.bytes(json, key));
      json.closeArray();
    }
    json.closeObject();
  }

  @Override
  public Message message() {
    return LeaseText.protobuf(answer.getHeader());
  }
}
