package dev.keelson.etcdutl;

import dev.keelson.api.etcd.answer.ServerVersion;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.api.etcd.offline.KeyHash;
import dev.keelson.api.etcd.offline.StoppedMember;
import dev.keelson.base.GoQuote;
import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdutl.Result.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** {@code backup}, {@code defrag}, {@code hashkv}, {@code migrate} and {@code version}. */
final class DataCommands {
  private static final Flag DATA = Flag.text("data-dir", "", "data directory of a stopped member");
  /** Oldest first. The files of the first one do not record their version. */
  private static final List<String> VERSIONS = List.of("3.5", "3.6", "3.7");

  private DataCommands() {}

  static List<Command<Job>> all() {
    return List.of(
        BackupCommand.command(),
        new Command<>("defrag", "--data-dir {dir}", "Release unused disk space in a data directory", List.of(DATA),
            List.of("etcdutl defrag --data-dir /var/lib/etcd"), DataCommands::defragment),
        new Command<>("hashkv", "<filename>",
            "Print a hash of the keys and their history in a snapshot file or data directory",
            List.of(Flag.number("rev", 0, "hash the history up to this revision (default: the latest revision)"),
                Flag.text("wal-dir", "", "the member's --wal-dir, if it has one")),
            List.of("etcdutl hashkv backup.db", "etcdutl hashkv /var/lib/keelson/m1"), DataCommands::hash),
        new Command<>("migrate", "--data-dir {dir} --target-version {X.Y}",
            "Change the storage version of a data directory written by etcd",
            List.of(DATA, Flag.text("target-version", "", "etcd version that will read the data: 3.5, 3.6 or 3.7"),
                Flag.bool("force", "downgrade even though the WAL may contain entries of the newer version")),
            List.of("etcdutl migrate --data-dir /var/lib/etcd --target-version 3.6"), DataCommands::migrate),
        MigrateV2Command.command(),
        new Command<>("version", "", "Print version information", List.of(), List.of("etcdutl version"), job -> {
          job.terminal().out().println("etcdutl version: " + ServerVersion.SERVER);
          job.terminal().out().println("API version: " + ServerVersion.MINOR);
        }));
  }

  private static String required(Job job, String flag) {
    if (!job.arguments().isGiven(flag)) {
      throw Failure.error("required flag(s) \"" + flag + "\" not set");
    }
    return job.arguments().text(flag);
  }

  private static void defragment(Job job) {
    var directory = required(job, "data-dir");
    try {
      new StoppedMember(Path.of(directory)).defragment(job.lockTimeout());
    } catch (IOException | DirectoryException refused) {
      throw Failure.error("Failed to defragment etcd data[" + directory + "] (" + refused.getMessage() + ")");
    }
  }

  private static void hash(Job job) throws IOException, DirectoryException {
    var file = Path.of(job.file("hashkv"));
    var revision = job.arguments().number("rev");
    StoppedMember.requireCurrent(file);
    var hash = Files.isDirectory(file)
        ? new StoppedMember(file).hash(revision, job.path("wal-dir"))
        : KeyHash.of(file, revision);
    new Result(List.of(
        Value.number("hash", "Hash", "hash", Integer.toUnsignedLong(hash.hash())),
        Value.number("hash revision", "Hash revision", "hashRevision", hash.revision()),
        Value.number("compact revision", "Compact revision", "compactRevision", hash.compactedTo())))
        .print(job.arguments().text("write-out"), job.terminal().out());
  }

  private static void migrate(Job job) throws IOException {
    var stopped = new StoppedMember(Path.of(required(job, "data-dir")));
    var target = required(job, "target-version");
    if (!target.matches("\\d+\\.\\d+")) {
      throw Failure.badArguments("wrong target version format, expected \"X.Y\", got " + GoQuote.quote(target));
    }
    if (!VERSIONS.contains(target)) {
      throw Failure.badArguments("target version \"" + target + "\" not supported. Give \"3.5\", \"3.6\" or \"3.7\"");
    }
    if (stopped.hasKeelsonStore()) {
      job.log("this is Keelson's data, which needs no migration", "data-dir", stopped.dataDirectory());
      return;
    }
    var current = stopped.storageVersion();
    if (current.equals(target)) {
      job.log("storage version up-to-date", "storage-version", current);
      return;
    }
    boolean isDowngrade = !VERSIONS.contains(current) || VERSIONS.indexOf(target) < VERSIONS.indexOf(current);
    if (isDowngrade && !job.arguments().bool("force")) {
      throw Failure.error("cannot downgrade storage: member/wal is not checked and may contain entries"
          + " that etcd " + target + " cannot read. Restore a snapshot with that version instead, or use --force");
    }
    stopped.migrate(
        target.equals(VERSIONS.getFirst()) ? Optional.empty() : Optional.of(target + ".0"), job.lockTimeout());
    job.log("updated storage version", "new-storage-version", target + ".0");
  }
}
