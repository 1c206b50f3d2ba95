package dev.keelson.etcdctl.v3.kv;

import dev.keelson.api.proto.etcd.DeleteRangeRequest;
import dev.keelson.etcdctl.command.Arguments;
import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.v3.client.Rpcs;
import dev.keelson.etcdctl.v3.session.Session;
import java.util.List;

/** {@code del}: deletes a key or a range of keys. */
final class DelCommand {
  static final List<Flag> FLAGS = List.of(
      Flag.bool("from-key", "delete <key> and all keys that sort after it"),
      Flag.bool("prefix", "delete all keys that start with <key>"),
      Flag.bool("prev-kv", "print the deleted keys and their values"),
      Flag.bool("range", "no effect: <key> and range_end always select a range"));

  private DelCommand() {}

  static Command<Session> command() {
    return new Command<>(
        "del", "[options] <key> [range_end]", "Delete a key, or the keys from <key> up to but excluding range_end",
        FLAGS, List.of("etcdctl del /colour/sky", "etcdctl del --prefix /colour/ --prev-kv"), DelCommand::run);
  }

  private static void run(Session session) throws InterruptedException {
    session.report(new DelReport(session.callOnce(Rpcs.deleteRange(), request(session.arguments()))));
  }

  static DeleteRangeRequest request(Arguments arguments) {
    var words = arguments.words();
    var prefix = arguments.bool("prefix");
    var from = arguments.bool("from-key");
    if (words.isEmpty() || words.size() > 2) {
      throw Failure.badArguments("del command needs one argument as key and an optional argument as range_end");
    }
    if (prefix && from) {
      throw Failure.badArguments("`--prefix` and `--from-key` cannot be set at the same time, choose one");
    }
    if (words.size() > 1 && (prefix || from)) {
      throw Failure.badArguments(
          "too many arguments, only accept one argument when `--prefix` or `--from-key` is set");
    }
    var range = range(words, prefix, from);
    return DeleteRangeRequest.newBuilder()
        .setKey(range.key())
        .setRangeEnd(range.end())
        .setPrevKv(arguments.bool("prev-kv"))
        .build();
  }

  private static KeyRange range(List<String> words, boolean prefix, boolean from) {
    if (prefix) {
      return KeyRange.prefix(words.getFirst());
    }
    if (from) {
      return KeyRange.from(words.getFirst());
    }
    return words.size() > 1 ? KeyRange.between(words.getFirst(), words.get(1)) : KeyRange.single(words.getFirst());
  }
}
