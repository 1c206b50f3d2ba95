package dev.keelson.etcdctl.v3.watch;

import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.terminal.ExitCode;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.v3.session.Session;
import java.util.List;

/** {@code watch}: prints changes to keys, and optionally runs a command for each. */
public final class WatchCommand {
  static final List<Flag> FLAGS = List.of(
      Flag.bool("interactive", "read watch and progress commands from stdin").letter('i'),
      Flag.bool("prefix", "watch all keys that start with the given key"),
      Flag.bool("prev-kv", "also print the previous value for each event"),
      Flag.bool("progress-notify", "print the current revision periodically while there are no events"),
      Flag.number("rev", 0, "start at this revision (0: only future changes)"));

  private WatchCommand() {}

  public static Command<Session> command() {
    return new Command<>(
        "watch", "[options] [key or prefix] [range_end] [--] [exec-command arg1 arg2 ...]",
        "Print changes to keys as they happen, and optionally run a command for each", FLAGS,
        List.of("etcdctl watch --prefix /colour/ --rev=1",
            "etcdctl watch /colour/sky -- sh -c 'echo $ETCD_WATCH_EVENT_TYPE $ETCD_WATCH_VALUE'"),
        WatchCommand::run);
  }

  private static void run(Session session) throws InterruptedException {
    var environment = WatchEnvironment.of(session.terminal().environment());
    if (session.arguments().bool("interactive")) {
      new InteractiveWatch(session, environment).run();
      return;
    }
    var target = WatchTarget.of(session.arguments(), environment);
    var request = target.request().toBuilder()
        .setStartRevision(session.handover().revision(target.request().getStartRevision()))
        .build();
    new WatchPrinter(session, new OutputLock(), target.execute())
        .follow(new ResumingWatch(session.client(), request, true, session.terminal().time()));
    throw new Failure(ExitCode.INTERRUPTED, "watch is canceled by the server");
  }
}
