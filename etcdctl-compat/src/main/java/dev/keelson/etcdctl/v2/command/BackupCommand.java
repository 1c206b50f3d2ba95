package dev.keelson.etcdctl.v2.command;

import dev.keelson.etcdctl.process.Program;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.v2.flag.Flag;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** {@code backup}, which needs no server. etcdutl executes it, because this program does not read data files. */
final class BackupCommand {
  private static final List<Flag> FLAGS = List.of(
      Flag.text("data-dir", "", "data directory to back up"),
      Flag.text("wal-dir", "", "the member's --wal-dir, if it has one"),
      Flag.text("backup-dir", "", "directory to write the backup to"),
      Flag.text("backup-wal-dir", "", "separate directory for the backup's Raft log"),
      Flag.bool("with-v3", "no effect: v3 keys are always included"));

  static final List<Command> COMMANDS = List.of(
      Command.of("backup", "", "back up the data directory of a running or stopped member",
          "etcdctl backup --data-dir /var/lib/keelson/m1 --backup-dir /backup/m1", BackupCommand::run,
          FLAGS.toArray(Flag[]::new)));

  private BackupCommand() {}

  private static void run(Session session) {
    var words = new ArrayList<>(List.of(
        Path.of(System.getProperty("keelson.home", "."), "bin", "etcdutl").toString(), "--for-etcdctl", "backup"));
    for (var flag : FLAGS) {
      if (session.flags().isGiven(flag.names().getFirst())) {
        words.add("--" + flag.names().getFirst() + "=" + session.flags().text(flag.names().getFirst()));
      }
    }
    session.terminal().flush();
    if (!new Program(words, session.terminal()).run().isSuccess()) {
      throw Failure.silent(1); // etcdutl has printed the error
    }
  }
}
