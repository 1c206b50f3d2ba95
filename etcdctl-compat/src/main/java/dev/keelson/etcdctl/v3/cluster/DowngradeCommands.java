package dev.keelson.etcdctl.v3.cluster;

import dev.keelson.api.proto.etcd.DowngradeRequest;
import dev.keelson.api.proto.etcd.DowngradeRequest.DowngradeAction;
import dev.keelson.api.proto.etcd.DowngradeResponse;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.v3.client.Rpcs;
import dev.keelson.etcdctl.v3.report.Fields;
import dev.keelson.etcdctl.v3.report.Report;
import dev.keelson.etcdctl.v3.report.SimpleOutput;
import dev.keelson.etcdctl.v3.session.Session;

/** The {@code downgrade} commands. */
final class DowngradeCommands {
  private DowngradeCommands() {}

  static void validate(Session session) throws InterruptedException {
    run(session, "validate", DowngradeAction.VALIDATE, target(session));
  }

  static void enable(Session session) throws InterruptedException {
    run(session, "enable", DowngradeAction.ENABLE, target(session));
  }

  static void cancel(Session session) throws InterruptedException {
    run(session, "cancel", DowngradeAction.CANCEL, "");
  }

  private static String target(Session session) {
    var words = session.words();
    if (words.size() != 1) {
      throw Failure.badArguments(words.isEmpty() ? "TARGET_VERSION not provided" : "too many arguments");
    }
    if (words.getFirst().isEmpty()) {
      throw Failure.badArguments("target version not provided");
    }
    return words.getFirst();
  }

  private static void run(Session session, String verb, DowngradeAction action, String target)
      throws InterruptedException {
    var request = DowngradeRequest.newBuilder().setAction(action).setVersion(target).build();
    session.report(new DowngradeReport(verb, session.callOnce(Rpcs.downgrade(), request)));
  }

  private record DowngradeReport(String verb, DowngradeResponse message) implements Report {
    @Override
    public void simple(SimpleOutput text) {
      text.line("Downgrade " + verb + " success, cluster version " + message.getVersion());
    }

    @Override
    public void fields(Fields fields) {
      fields.header(message.getHeader()).quoted("Version", message.getVersion());
    }
  }
}
