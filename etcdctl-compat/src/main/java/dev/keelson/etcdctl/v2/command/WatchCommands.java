package dev.keelson.etcdctl.v2.command;

import dev.keelson.etcdctl.process.Program;
import dev.keelson.etcdctl.v2.client.ClientException;
import dev.keelson.etcdctl.v2.client.KeyEvent;
import dev.keelson.etcdctl.v2.client.KeysClient;
import dev.keelson.etcdctl.v2.flag.Flag;
import java.io.IOException;
import java.util.List;

/** Commands that wait for changes. */
final class WatchCommands {
  private static final Flag RECURSIVE = Flag.bool("recursive r", "also watch all keys under the key");
  private static final Flag AFTER = Flag.number("after-index", "start with the first change after this index");

  static final List<Command> COMMANDS = List.of(
      Command.of("watch", "<key>", "wait for a key to change and print the change",
          "etcdctl watch --forever --recursive /jobs", WatchCommands::watch,
          Flag.bool("forever f", "keep watching until interrupted"), AFTER, RECURSIVE),
      new Command("exec-watch", "<key> -- <command> [argument ...]", "run a command each time a key changes",
          List.of(AFTER, RECURSIVE), "etcdctl exec-watch --recursive /jobs -- sh -c 'echo $ETCD_WATCH_KEY'",
          WatchCommands::watchAndRun, true));

  private WatchCommands() {}

  private static void watch(Session session) throws ClientException, IOException, InterruptedException {
    var key = session.key();
    boolean recursive = session.flags().bool("recursive");
    var keys = session.keysForWatch();
    var next = firstIndex(session);
    try (var _ = QuietInterrupt.install(session.terminal())) {
      while (true) {
        var event = keys.await(key, recursive, next);
        next = nextIndex(event);
        if (event.node().isDirectory()) {
          continue;
        }
        if (recursive) {
          session.print("[" + event.action() + "] " + event.node().key());
        }
        session.print(event);
        session.terminal().flush();
        if (!session.flags().bool("forever")) {
          return;
        }
      }
    }
  }

  private static void watchAndRun(Session session) throws ClientException, IOException, InterruptedException {
    var words = session.words();
    if (words.size() < 2) {
      throw Failures.badArguments("key and command to exec required");
    }
    // Without "--", the key is the last argument, as in etcdctl.
    boolean dashes = words.indexOf("--") == 1;
    var key = dashes ? words.getFirst() : words.getLast();
    var command = dashes ? words.subList(2, words.size()) : words.subList(0, words.size() - 1);
    if (command.isEmpty()) {
      throw Failures.badArguments("key and command to exec required");
    }
    var keys = session.keysForWatch();
    try (var _ = QuietInterrupt.install(session.terminal())) {
      run(session, keys, key, command);
    }
  }

  private static void run(Session session, KeysClient keys, String key, List<String> command) throws ClientException {
    var next = firstIndex(session);
    while (true) {
      var event = keys.await(key, session.flags().bool("recursive"), next);
      next = nextIndex(event);
      if (event.node().isDirectory()) {
        session.terminal().printError("Ignored dir " + event.node().key() + " change");
      } else {
        start(event, new Program(command, session.terminal()));
      }
    }
  }

  /** Does not wait for the command to exit. */
  private static void start(KeyEvent event, Program command) {
    command.variable("ETCD_WATCH_ACTION", event.action())
        .variable("ETCD_WATCH_MODIFIED_INDEX", event.node().modifiedIndex())
        .variable("ETCD_WATCH_KEY", event.node().key())
        .variable("ETCD_WATCH_VALUE", event.node().value())
        .start();
  }

  /** Returns the first index to watch, or 0 for the next change. */
  private static long firstIndex(Session session) {
    long after = session.flags().number("after-index");
    return after == 0 ? 0 : after + 1;
  }

  private static long nextIndex(KeyEvent event) {
    return Long.parseUnsignedLong(event.node().modifiedIndex()) + 1;
  }
}
