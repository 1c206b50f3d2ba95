package dev.keelson.etcdutl;

import dev.keelson.api.etcd.config.ConfigException;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.member.Bootstrap;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.api.etcd.member.Identity;
import dev.keelson.api.etcd.offline.EtcdDatabase;
import dev.keelson.api.etcd.offline.Snapshot;
import dev.keelson.api.etcd.offline.StoppedMember;
import dev.keelson.base.GoQuote;
import dev.keelson.etcdctl.command.Arguments;
import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.v3.report.ByteSize;
import dev.keelson.etcdutl.Result.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** {@code snapshot status} and {@code snapshot restore}. */
final class SnapshotCommands {
  private static final List<Flag> RESTORE = List.of(
      Flag.text("data-dir", "", "data directory to create (default: <name>.etcd)"),
      Flag.text("wal-dir", "", "the member's --wal-dir, if it uses one; must not exist yet"),
      Flag.text("name", "default", "name of the restored member"),
      Flag.text("initial-cluster", "default=http://localhost:2380", "all members, as comma-separated NAME=PEER-URL"),
      Flag.text("initial-cluster-token", "etcd-cluster", "token unique to the new cluster, the same on all members"),
      Flag.text("initial-advertise-peer-urls", "http://localhost:2380", "peer URLs of the restored member"),
      Flag.bool("skip-hash-check", "skip the checksum; required for a file copied from a data directory"),
      Flag.unsigned("bump-revision", 0, "add this number to the restored revision; requires --mark-compacted"),
      Flag.bool("mark-compacted", "mark all earlier revisions as compacted; requires --bump-revision"),
      Flag.unsigned("initial-memory-map-size", 0, "accepted for compatibility; has no effect"));

  private SnapshotCommands() {}

  static List<Command<Job>> all() {
    return List.of(
        new Command<>("snapshot restore", "<filename> --data-dir {output dir} [options]",
            "Create a member's data directory from a snapshot file", RESTORE,
            List.of("etcdutl snapshot restore backup.db --data-dir /var/lib/etcd"), SnapshotCommands::restore),
        new Command<>("snapshot status", "<filename>", "Show the hash, revision, key count and size of a snapshot file",
            List.of(), List.of("etcdutl snapshot status backup.db -w table"), SnapshotCommands::status));
  }

  private static void status(Job job) throws IOException {
    var file = Path.of(job.file("snapshot status"));
    StoppedMember.refuseImported(file);
    var status = new EtcdDatabase(file).status();
    var hash = Integer.toUnsignedString(status.hash());
    var values = new ArrayList<>(List.of(
        new Value("hash", "Hash", "hash", Integer.toHexString(status.hash()), hash),
        Value.number("revision", "Revision", "revision", status.revision()),
        Value.number("total keys", "Keys", "totalKey", job.forEtcdctl() ? status.rows() : status.keys()),
        new Value("total size", "Size", "totalSize", ByteSize.format(status.sizeBytes()),
            Long.toString(status.sizeBytes()))));
    if (!job.forEtcdctl()) {
      values.add(new Value("version", "Version", "version", status.version(), '"' + status.version() + '"'));
    }
    new Result(values).print(job.arguments().text("write-out"), job.terminal().out());
  }

  private static void restore(Job job) throws IOException, DirectoryException {
    var flags = job.arguments();
    var file = job.file("snapshot restore");
    long bump = flags.number("bump-revision");
    if (bump > 0 != flags.bool("mark-compacted")) {
      throw Failure.badArguments("--mark-compacted required if --revision-bump > 0");
    }
    var directory = Path.of(flags.text("data-dir").isEmpty() ? flags.text("name") + ".etcd" : flags.text("data-dir"));
    var log = flags.text("wal-dir");
    if (!log.isEmpty() && Path.of(log).toFile().exists()) {
      throw Failure.error("wal-dir \"" + log + "\" exists");
    }
    StoppedMember.requireCurrent(Path.of(file));
    job.log("restoring snapshot", "path", file);
    var member = member(flags);
    new Snapshot(Path.of(file)).restore(directory, member, !flags.bool("skip-hash-check"), bump);
    logMembers(job, member.identity());
    job.log("restored snapshot", "data-dir", directory);
  }

  /** Scripts wait for these lines, or take the new ids from them. */
  private static void logMembers(Job job, Identity identity) {
    for (var member : identity.members()) {
      job.log("added member", ("\"cluster-id\": \"%x\", \"local-member-id\": \"0\", \"added-peer-id\": \"%x\","
          + " \"added-peer-peer-urls\": [%s]").formatted(identity.clusterId(), member.id(),
              member.peerUrls().stream().map(GoQuote::quote).collect(Collectors.joining(","))));
    }
  }

  /** Parses the flags with the server's parser, so they have the same meaning. */
  private static Bootstrap member(Arguments flags) {
    var words = List.of("name", "initial-cluster", "initial-cluster-token", "initial-advertise-peer-urls").stream()
        .map(flag -> "--" + flag + "=" + flags.text(flag)).toList();
    try {
      if (Settings.read(words, Map.of()) instanceof Settings.Request.Start(Settings settings)) {
        var cluster = settings.cluster();
        return new Bootstrap(
            settings.member().name(), cluster.peerUrls(), cluster.initial().peerUrls(), cluster.token());
      }
      throw new IllegalStateException("the restore flags were not parsed as member settings");
    } catch (ConfigException invalid) {
      throw Failure.error(String.valueOf(invalid.getMessage()));
    }
  }
}
