package dev.keelson.etcdctl.v3;

import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.v3.session.Session;
import java.util.List;

/** {@code version}: prints the client and API versions. */
final class VersionCommand {
  /** The version of etcdctl that this program imitates. */
  static final String ETCD = "3.4.23";
  static final String API = "3.4";

  private VersionCommand() {}

  static Command<Session> command() {
    return new Command<>(
        "version", "", "Print the client and API versions", List.of(), List.of("etcdctl version"), VersionCommand::run);
  }

  private static void run(Session session) {
    session.terminal().out().println("etcdctl version: " + ETCD);
    session.terminal().out().println("API version: " + API);
  }
}
