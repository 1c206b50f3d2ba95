package dev.keelson.etcdutl;

import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.api.etcd.offline.V2Migration;
import dev.keelson.base.time.SystemTime;
import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.terminal.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** {@code migrate-v2}, which is {@code etcdctl migrate} of etcd 3.4. */
final class MigrateV2Command {
  private MigrateV2Command() {}

  static Command<Job> command() {
    return new Command<>("migrate-v2", "--data-dir {dir}", "Copy the v2 keys of a stopped member to v3 keys",
        List.of(Flag.text("data-dir", "", "data directory of a stopped member"),
            Flag.text("wal-dir", "", "the member's --wal-dir, if it has one"),
            Flag.bool("no-ttl", "skip keys that have a TTL"),
            Flag.text("transformer", "", "program that converts v2 nodes to v3 keys (default: built-in conversion)")),
        List.of("etcdutl migrate-v2 --data-dir /var/lib/keelson/m1"), MigrateV2Command::run);
  }

  private static void run(Job job) throws IOException, DirectoryException {
    Path directory = job.path("data-dir").orElseThrow(() -> Failure.error("--data-dir must name a data directory"));
    var transformer = Optional.of(job.arguments().text("transformer")).filter(program -> !program.isEmpty());
    if (transformer.isEmpty()) {
      job.terminal().out().println("using default transformer");
    }
    boolean migrated = new V2Migration(directory, job.path("wal-dir"), !job.arguments().bool("no-ttl"), transformer,
        SystemTime.CLOCK.unixNanos()).run();
    job.terminal().out().println(migrated ? "finished transforming keys" : "no v2 keys to migrate");
  }
}
