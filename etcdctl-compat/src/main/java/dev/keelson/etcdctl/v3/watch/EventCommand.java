package dev.keelson.etcdctl.v3.watch;

import dev.keelson.api.proto.mvcc.Event;
import dev.keelson.base.GoQuote;
import dev.keelson.etcdctl.process.Program;
import dev.keelson.etcdctl.terminal.ExitCode;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.terminal.Terminal;
import java.util.List;

/** Runs a command for each event, which is passed in environment variables. If the command fails, the watch ends. */
final class EventCommand {
  private final List<String> words;
  private final Terminal terminal;

  EventCommand(List<String> words, Terminal terminal) {
    this.words = words;
    this.terminal = terminal;
  }

  void run(Event event, long revision) {
    terminal.flush();
    try {
      new Program(words, terminal).withoutInput()
          .variable("ETCD_WATCH_REVISION", Long.toString(revision))
          .variable("ETCD_WATCH_EVENT_TYPE", GoQuote.quote(event.getType().toString()))
          .variable("ETCD_WATCH_KEY", GoQuote.quote(event.getKv().getKey().toByteArray()))
          .variable("ETCD_WATCH_VALUE", GoQuote.quote(event.getKv().getValue().toByteArray()))
          .run().requireSuccess();
    } catch (Failure failed) {
      var quoted = words.stream().map(GoQuote::quote).toList();
      terminal.printError("command [" + String.join(" ", quoted) + "] error (" + failed.text() + ")");
      throw Failure.silent(ExitCode.ERROR);
    }
  }
}
