package dev.keelson.etcdctl.v3.auth;

import dev.keelson.api.proto.etcd.AuthRoleListResponse;
import dev.keelson.base.GoQuote;
import dev.keelson.etcdctl.v3.report.Fields;
import dev.keelson.etcdctl.v3.report.Report;
import dev.keelson.etcdctl.v3.report.SimpleOutput;
import java.util.stream.Collectors;

/** Prints all roles. */
record RolesReport(AuthRoleListResponse message) implements Report {
  @Override
  public void simple(SimpleOutput text) {
    message.getRolesList().forEach(text::line);
  }

  @Override
  public void fields(Fields fields) {
    fields.header(message.getHeader())
        .raw("Roles", message.getRolesList().stream().map(GoQuote::quote).collect(Collectors.joining(" ")));
  }
}
