package dev.keelson.etcdctl.v3.cluster;

import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.terminal.ExitCode;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.terminal.Program;
import dev.keelson.etcdctl.v3.session.Session;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Commands for files, which etcdctl had until etcd 3.5. {@code etcdutl} executes them, because loading that code would
 * slow down every start.
 */
final class OfflineCommands {
  private static final List<Flag> RESTORE = List.of(
      Flag.text("data-dir", "", "path to the data directory"),
      Flag.text("wal-dir", "", "path to the WAL directory (use --data-dir if none given)"),
      Flag.text("name", "default", "human-readable name for this member"),
      Flag.text("initial-cluster", "default=http://localhost:2380", "initial cluster configuration"),
      Flag.text("initial-cluster-token", "etcd-cluster", "initial cluster token"),
      Flag.text("initial-advertise-peer-urls", "http://localhost:2380", "list of this member's peer URLs"),
      Flag.truth("skip-hash-check", "ignore snapshot integrity hash value"));

  private static final List<Flag> MIGRATE = List.of(
      Flag.text("data-dir", "", "path to the data directory of a member that does not run"),
      Flag.text("wal-dir", "", "path to the WAL directory"),
      Flag.truth("no-ttl", "do not convert keys with a TTL"),
      Flag.text("transformer", "", "path to a program that converts v2 nodes to v3 keys"));

  private OfflineCommands() {}

  static @Nullable Command<Session> find(String path) {
    return switch (path) {
      case "migrate" -> new Command<>(
          path, "[options]", "Migrates keys in a v2 store to a mvcc store", MIGRATE,
          List.of("etcdctl migrate --data-dir /var/lib/etcd"), session -> run(session, "migrate-v2", MIGRATE));
      case "snapshot restore" -> new Command<>(
          path, "<filename> [options]", "Restores an etcd member snapshot to an etcd directory", RESTORE,
          List.of("etcdctl snapshot restore backup.db --data-dir /var/lib/etcd"),
          session -> run(session, path, RESTORE));
      case "snapshot status" -> new Command<>(
          path, "<filename>", "Gets backend snapshot status of a given file", List.of(),
          List.of("etcdctl snapshot status backup.db -w table"), session -> run(session, path, List.of()));
      default -> null;
    };
  }

  static void run(Session session, String path, List<Flag> flags) throws InterruptedException {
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
    var failure = Program.run(words, Map.of());
    if (failure.isPresent()) {
      throw failure.get().startsWith("exit status ")
          ? Failure.silent(Integer.parseInt(failure.get().substring("exit status ".length())))
          : new Failure(ExitCode.ERROR, failure.get());
    }
  }
}
