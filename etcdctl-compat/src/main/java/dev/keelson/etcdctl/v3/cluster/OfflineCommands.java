package dev.keelson.etcdctl.v3.cluster;

import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.process.Program;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.v3.session.Session;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Commands that work on data files, which etcdctl had until etcd 3.5. {@code etcdutl} executes them, because loading
 * that code would slow down every start.
 */
final class OfflineCommands {
  private static final List<Flag> RESTORE = List.of(
      Flag.text("data-dir", "", "data directory to create (default: <name>.etcd)"),
      Flag.text("wal-dir", "", "the member's --wal-dir, if it uses one; must not exist yet"),
      Flag.text("name", "default", "name of the restored member"),
      Flag.text("initial-cluster", "default=http://localhost:2380", "all members, as comma-separated NAME=PEER-URL"),
      Flag.text("initial-cluster-token", "etcd-cluster", "token unique to the new cluster, the same on all members"),
      Flag.text("initial-advertise-peer-urls", "http://localhost:2380", "peer URLs of the restored member"),
      Flag.bool("skip-hash-check", "skip the checksum; required for a file copied from a data directory"));

  private static final List<Flag> MIGRATE = List.of(
      Flag.text("data-dir", "", "data directory of a stopped member"),
      Flag.text("wal-dir", "", "the member's --wal-dir, if it has one"),
      Flag.bool("no-ttl", "skip keys that have a TTL"),
      Flag.text("transformer", "", "program that converts v2 nodes to v3 keys (default: built-in conversion)"));

  private OfflineCommands() {}

  static @Nullable Command<Session> find(String path) {
    return switch (path) {
      case "migrate" -> new Command<>(
          path, "[options]", "Copy the v2 keys of a stopped member to v3 keys", MIGRATE,
          List.of("etcdctl migrate --data-dir /var/lib/etcd"), session -> run(session, "migrate-v2", MIGRATE));
      case "snapshot restore" -> new Command<>(
          path, "<filename> [options]", "Create a member's data directory from a snapshot file", RESTORE,
          List.of("etcdctl snapshot restore backup.db --data-dir /var/lib/etcd"),
          session -> run(session, path, RESTORE));
      case "snapshot status" -> new Command<>(
          path, "<filename>", "Show the hash, revision, key count and size of a snapshot file", List.of(),
          List.of("etcdctl snapshot status backup.db -w table"), session -> run(session, path, List.of()));
      default -> null;
    };
  }

  static void run(Session session, String path, List<Flag> flags) {
    var words = new ArrayList<>(List.of(
        Path.of(System.getProperty("keelson.home", "."), "bin", "etcdutl").toString(), "--for-etcdctl"));
    words.addAll(List.of(path.split(" ")));
    words.add("--write-out=" + session.format());
    for (var flag : flags) {
      if (session.arguments().isGiven(flag.name())) {
        words.add("--" + flag.name() + "=" + session.arguments().text(flag.name()));
      }
    }
    words.add("--");
    words.addAll(session.words());
    session.terminal().flush();
    var status = new Program(words, session.terminal()).run();
    if (!status.isSuccess() && !status.isSignaled()) {
      throw Failure.silent(status.code()); // etcdutl has printed the error
    }
    status.requireSuccess();
  }
}
