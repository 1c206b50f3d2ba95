package dev.keelson.etcdctl.v2.command;

import dev.keelson.etcdctl.v2.client.ClientException;
import dev.keelson.etcdctl.v2.client.KeysClient.Preconditions;
import dev.keelson.etcdctl.v2.flag.Flag;
import java.io.IOException;
import java.util.List;

/** Commands for directories. */
final class DirectoryCommands {
  private static final Flag TTL = Flag.number("ttl",
      "seconds until the directory and its contents expire (default: never)");

  static final List<Command> COMMANDS = List.of(
      Command.of("mkdir", "<key>", "create a directory; fail if it exists", "etcdctl mkdir /jobs",
          session -> put(session, Preconditions.exists(false)), TTL),
      Command.of("setdir", "<key>", "create a directory, replacing a key of the same name", "etcdctl setdir /jobs",
          session -> put(session, Preconditions.NONE), TTL),
      Command.of("updatedir", "<key>", "change the TTL of a directory", "etcdctl updatedir /jobs --ttl 600",
          session -> put(session, Preconditions.exists(true)), TTL),
      Command.of("rmdir", "<key>", "remove an empty directory, or a key", "etcdctl rmdir /jobs",
          DirectoryCommands::remove));

  private DirectoryCommands() {}

  private static void put(Session session, Preconditions expected)
      throws ClientException, IOException, InterruptedException {
    var event = session.keys().setDirectory(session.key(), expected, session.flags().number("ttl"));
    if (!session.isSimple()) {
      session.print(event);
    }
  }

  private static void remove(Session session) throws ClientException, IOException, InterruptedException {
    var event = session.keys().delete(session.key(), false, true, Preconditions.NONE);
    if (!event.node().isDirectory() || !session.isSimple()) {
      session.print(event);
    }
  }
}
