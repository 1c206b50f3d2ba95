package dev.keelson.etcdutl;

import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.api.etcd.offline.DataDirectoryCopy;
import dev.keelson.base.time.SystemTime;
import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.terminal.ExitCode;
import dev.keelson.etcdctl.terminal.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;

/** The command {@code backup}, which etcd has in the v2 mode of etcdctl. */
final class BackupCommand {
  private static final DateTimeFormatter LOG_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSSSSS");

  private BackupCommand() {}

  static Command<Job> command() {
    return new Command<>("backup", "--data-dir {dir} --backup-dir {dir}",
        "Back up a running or stopped member; start the copy with --force-new-cluster",
        List.of(Flag.text("data-dir", "", "data directory to back up"),
            Flag.text("wal-dir", "", "the member's --wal-dir, if it has one"),
            Flag.text("backup-dir", "", "directory to write the backup to"),
            Flag.text("backup-wal-dir", "", "separate directory for the backup's Raft log"),
            Flag.bool("with-v3", "no effect: v3 keys are always included")),
        List.of("etcdutl backup --data-dir /var/lib/keelson/m1 --backup-dir /backup/m1"), BackupCommand::run);
  }

  private static void run(Job job) throws IOException, DirectoryException {
    try {
      new DataDirectoryCopy(Path.of(job.arguments().text("backup-dir")), job.path("backup-wal-dir"))
          .copyFrom(Path.of(job.arguments().text("data-dir")), job.path("wal-dir"));
    } catch (IOException | DirectoryException refused) {
      if (!job.forEtcdctl()) {
        throw refused;
      }
      var now = SystemTime.CLOCK.instant().atZone(ZoneId.systemDefault());
      job.terminal().printError(LOG_TIME.format(now) + " I | " + refused.getMessage());
      throw Failure.silent(ExitCode.ERROR);
    }
  }
}
