package dev.keelson.etcdctl.v3.mirror;

import dev.keelson.base.worker.Threads;
import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.time.Periodic;
import dev.keelson.etcdctl.tls.TlsFiles;
import dev.keelson.etcdctl.v3.client.ErrorText;
import dev.keelson.etcdctl.v3.client.Security;
import dev.keelson.etcdctl.v3.session.Session;
import dev.keelson.etcdctl.v3.session.Words;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** {@code make-mirror}: copies keys to another cluster, and prints their number every 30 seconds. */
public final class MirrorCommand {
  private static final Duration COUNT_PERIOD = Duration.ofSeconds(30);

  private static final List<Flag> FLAGS = List.of(
      Flag.text("dest-cacert", "", "CA certificate file for verifying the destination"),
      Flag.text("dest-cert", "", "TLS client certificate file for the destination"),
      Flag.text("dest-key", "", "private key file for --dest-cert"),
      new Flag("dest-insecure-transport", '\0', Flag.Kind.TRUTH, "true",
          "like --insecure-transport, for the destination"),
      Flag.text("dest-password", "", "password for the destination, if --dest-user does not include it"),
      Flag.text("dest-prefix", "", "replace --prefix with this prefix in the destination"),
      Flag.text("dest-user", "", "user[:password] for the destination"),
      Flag.number("max-txn-ops", 128, "maximum number of operations per transaction in the destination"),
      Flag.bool("no-dest-prefix", "strip --prefix from the keys in the destination"),
      Flag.text("prefix", "", "mirror only keys with this prefix"),
      Flag.number("rev", 0, "source revision to start from (0: copy all keys first)"));

  private MirrorCommand() {}

  public static Command<Session> command() {
    return new Command<>(
        "make-mirror", "[options] <destination>", "Continuously copy keys to another cluster", FLAGS,
        List.of("etcdctl make-mirror --prefix /colour/ 10.0.0.9:2379"), MirrorCommand::run);
  }

  private static void run(Session session) throws InterruptedException {
    var arguments = session.arguments();
    if (session.words().size() != 1) {
      throw Failure.badArguments("make-mirror takes one destination argument");
    }
    var prefix = arguments.text("prefix");
    var name = arguments.text("dest-prefix");
    var bare = arguments.bool("no-dest-prefix");
    if (bare && !name.isEmpty()) {
      throw Failure.badArguments("`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one");
    }
    var destinationPrefix = bare ? "" : name.isEmpty() ? prefix : name;
    var files = new TlsFiles(
        arguments.text("dest-cacert"), arguments.text("dest-cert"), arguments.text("dest-key"), false);
    var security = new Security(files, arguments.bool("dest-insecure-transport"));
    var copied = new AtomicLong();
    var login = session.login("dest-user", "dest-password");
    try (var destination = session.client().forCluster(session.words().getFirst(), security, login)) {
      destination.logIn(session.deadline());
      Threads.start("count", () -> count(session, copied));
      new Mirror(
          session.client(), destination, new Prefixes(Words.bytes(prefix), Words.bytes(destinationPrefix)),
          (int) arguments.number("max-txn-ops"), session.terminal().time(), copied)
          .run(arguments.number("rev"));
    } catch (RpcException broken) {
      throw Failure.error(ErrorText.of(broken.status()));
    }
  }

  private static void count(Session session, AtomicLong copied) {
    try {
      Periodic.run(COUNT_PERIOD, session.terminal().time(), () -> {
        session.terminal().out().println(Long.toString(copied.get()));
        session.terminal().out().flush();
        return true;
      });
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
