package dev.keelson.etcdctl.v2.command;

import dev.keelson.base.Octets;
import dev.keelson.etcdctl.v2.client.ClientException;
import dev.keelson.etcdctl.v2.client.KeysClient.GetOptions;
import dev.keelson.etcdctl.v2.client.KeysClient.Preconditions;
import dev.keelson.etcdctl.v2.client.Node;
import dev.keelson.etcdctl.v2.flag.Flag;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Commands for single keys, and for listing keys. */
final class KeyCommands {
  private static final Flag TTL = Flag.number("ttl", "seconds until the key expires (default: never)");
  private static final Flag SORT = Flag.bool("sort", "sort the results by key");
  private static final Flag QUORUM = Flag.bool("quorum q", "read through a quorum, so that the result is never stale");

  static final List<Command> COMMANDS = List.of(
      Command.of("get", "<key>", "print the value of a key", "etcdctl get /message", KeyCommands::get, SORT, QUORUM),
      Command.of("set", "<key> [value]", "set a key; read the value from stdin if it is omitted",
          "etcdctl set /message hello --ttl 60", KeyCommands::set, TTL,
          Flag.text("swap-with-value", "", "set the key only if it currently has this value"),
          Flag.number("swap-with-index", "set the key only if it was last modified at this index")),
      Command.of("mk", "<key> [value]", "create a key; fail if it exists", "etcdctl mk /jobs --in-order 'sweep'",
          KeyCommands::create, TTL, Flag.bool("in-order", "create a sequentially numbered key in the directory <key>")),
      Command.of("update", "<key> [value]", "change the value of an existing key", "etcdctl update /message goodbye",
          KeyCommands::update, TTL),
      Command.of("rm", "<key>", "remove a key or a directory", "etcdctl rm /old --recursive", KeyCommands::remove,
          Flag.bool("dir", "allow removing an empty directory"),
          Flag.bool("recursive r", "remove a directory and its contents"),
          Flag.text("with-value", "", "remove the key only if it currently has this value"),
          Flag.number("with-index", "remove the key only if it was last modified at this index")),
      Command.of("ls", "[key]", "list a directory", "etcdctl ls --recursive -p /", KeyCommands::list, SORT,
          Flag.bool("recursive r", "include the contents of subdirectories"),
          Flag.bool("p", "end directory names with a slash"), QUORUM));

  private KeyCommands() {}

  private static void get(Session session) throws ClientException, IOException, InterruptedException {
    var key = session.key();
    var flags = session.flags();
    var event = session.keys().get(key, new GetOptions(flags.bool("quorum"), false, flags.bool("sort")));
    if (event.node().isDirectory()) {
      throw Failures.plain(event.node().key() + ": is a directory");
    }
    session.print(event);
  }

  private static void set(Session session) throws ClientException, IOException, InterruptedException {
    var key = session.key();
    var value = value(session);
    var flags = session.flags();
    var expected = new Preconditions(
        flags.text("swap-with-value"), Long.toUnsignedString(flags.number("swap-with-index")), Optional.empty());
    session.print(session.keys().set(key, value, expected, flags.number("ttl")));
  }

  private static void create(Session session) throws ClientException, IOException, InterruptedException {
    var key = session.key();
    var value = value(session);
    long ttl = session.flags().number("ttl");
    session.print(session.flags().bool("in-order")
        ? session.keys().createInOrder(key, value, ttl)
        : session.keys().set(key, value, Preconditions.exists(false), ttl));
  }

  private static void update(Session session) throws ClientException, IOException, InterruptedException {
    var key = session.key();
    var value = value(session);
    session.print(session.keys().set(key, value, Preconditions.exists(true), session.flags().number("ttl")));
  }

  private static void remove(Session session) throws ClientException, IOException, InterruptedException {
    var key = session.key();
    var flags = session.flags();
    var expected =
        new Preconditions(flags.text("with-value"), Long.toUnsignedString(flags.number("with-index")),
            Optional.empty());
    var event = session.keys().delete(key, flags.bool("recursive"), flags.bool("dir"), expected);
    if (!event.node().isDirectory() || !session.isSimple()) {
      session.print(event);
    }
  }

  private static void list(Session session) throws ClientException, IOException, InterruptedException {
    var flags = session.flags();
    var key = flags.words().isEmpty() ? "/" : flags.word(0);
    var options = new GetOptions(flags.bool("quorum"), flags.bool("recursive"), flags.bool("sort"));
    var event = session.keys().get(key, options);
    if (!session.isSimple()) {
      session.print(event);
      return;
    }
    if (!event.node().isDirectory()) {
      session.print(event.node().key());
    }
    event.node().nodes().orElse(List.of()).forEach(node -> list(session, node));
  }

  private static void list(Session session, Node node) {
    session.print(node.isDirectory() && session.flags().bool("p") ? node.key() + "/" : node.key());
    node.nodes().orElse(List.of()).forEach(child -> list(session, child));
  }

  /** Returns the second argument, or else all of standard input. */
  private static String value(Session session) throws IOException {
    if (session.words().size() > 1) {
      return session.flags().word(1);
    }
    var value = Octets.text(session.terminal().in().readAllBytes());
    if (value.isEmpty()) {
      throw Failures.badArguments("value required");
    }
    return value;
  }
}
