package dev.keelson.etcdctl.v3.kv;

import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RangeRequest.SortOrder;
import dev.keelson.api.proto.etcd.RangeRequest.SortTarget;
import dev.keelson.api.proto.etcd.RangeResponse;
import dev.keelson.base.GoQuote;
import dev.keelson.etcdctl.command.Arguments;
import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.terminal.ExitCode;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.v3.client.ErrorText;
import dev.keelson.etcdctl.v3.client.Rpcs;
import dev.keelson.etcdctl.v3.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** {@code get}: reads a key or a range of keys. */
final class GetCommand {
  static final List<Flag> FLAGS = List.of(
      Flag.text("consistency", "l", "read consistency: l (linearizable) or s (serializable, may be stale)"),
      Flag.bool("count-only", "print only the number of keys (requires --write-out=fields)"),
      Flag.bool("from-key", "read <key> and all keys that sort after it"),
      Flag.bool("keys-only", "print keys without their values"),
      Flag.number("limit", 0, "return at most this many keys (0: no limit)"),
      Flag.number("max-create-rev", 0, "only keys created at or before this revision (0: no limit)"),
      Flag.number("max-mod-rev", 0, "only keys last modified at or before this revision (0: no limit)"),
      Flag.number("min-create-rev", 0, "only keys created at or after this revision"),
      Flag.number("min-mod-rev", 0, "only keys last modified at or after this revision"),
      Flag.text("order", "", "sort direction: ASCEND (default) or DESCEND"),
      Flag.bool("prefix", "read all keys that start with <key>"),
      Flag.bool("print-value-only", "print values without their keys (requires --write-out=simple)"),
      Flag.number("rev", 0, "read the keys as of this revision (0: the current revision)"),
      Flag.text("sort-by", "", "field to sort by: KEY (default), CREATE, MODIFY, VALUE or VERSION"));

  private GetCommand() {}

  static Command<Session> command() {
    var flags = new ArrayList<>(FLAGS); // a get within a transaction cannot be streamed
    flags.add(Flag.bool("stream", "receive the keys in chunks, with RangeStream (no sorting or revision filters)"));
    return new Command<>(
        "get", "[options] <key> [range_end]", "Read a key, or the keys from <key> up to but excluding range_end", flags,
        List.of("etcdctl get /colour/sky", "etcdctl get --prefix /colour/ --rev=2 -w json"), GetCommand::run);
  }

  private static void run(Session session) throws InterruptedException {
    var arguments = session.arguments();
    var request = request(arguments);
    var response = arguments.bool("stream") ? streamed(session, request) : session.callWithRetry(Rpcs.range(), request);
    var reporter = session.reporter();
    if (arguments.bool("count-only") && !reporter.isFields()) {
      throw Failure.badArguments("--count-only is only for `--write-out=fields`");
    }
    var valuesOnly = arguments.bool("print-value-only");
    if (valuesOnly && !reporter.isSimple()) {
      throw Failure.badArguments("print-value-only is only for `--write-out=simple`");
    }
    session.report(new RangeReport(response, valuesOnly));
  }

  /** Merges the chunks, so that a stream that fails prints nothing. */
  private static RangeResponse streamed(Session session, RangeRequest request) throws InterruptedException {
    var client = session.client();
    var deadline = session.deadline();
    try (var call = client.open(Rpcs.rangeStream(), false, deadline)) {
      call.send(request, true, deadline);
      var merged = RangeResponse.newBuilder();
      for (var chunk = call.receive(deadline); chunk != null; chunk = call.receive(deadline)) {
        merged.mergeFrom(chunk.getRangeResponse());
      }
      return merged.build();
    } catch (RpcException refused) {
      throw Failure.error(ErrorText.of(refused.status()));
    }
  }

  static RangeRequest request(Arguments arguments) {
    var range = range(arguments);
    var serializable = serializable(arguments.text("consistency"));
    var order = order(arguments.text("order"));
    var target = target(arguments.text("sort-by"));
    if (arguments.bool("keys-only") && arguments.bool("count-only")) {
      throw Failure.badArguments("`--keys-only` and `--count-only` cannot be set at the same time, choose one");
    }
    return RangeRequest.newBuilder()
        .setKey(range.key())
        .setRangeEnd(range.end())
        .setSerializable(serializable)
        .setLimit(arguments.number("limit"))
        .setRevision(Math.max(0, arguments.number("rev")))
        // Keys are in this order anyway, and without an explicit order the server can stop at the limit.
        .setSortOrder(target == SortTarget.KEY && order == SortOrder.ASCEND ? SortOrder.NONE : order)
        .setSortTarget(target)
        .setKeysOnly(arguments.bool("keys-only"))
        .setCountOnly(arguments.bool("count-only"))
        .setMinCreateRevision(arguments.number("min-create-rev"))
        .setMaxCreateRevision(arguments.number("max-create-rev"))
        .setMinModRevision(arguments.number("min-mod-rev"))
        .setMaxModRevision(arguments.number("max-mod-rev"))
        .build();
  }

  private static KeyRange range(Arguments arguments) {
    var words = arguments.words();
    var prefix = arguments.bool("prefix");
    var from = arguments.bool("from-key");
    if (words.isEmpty()) {
      throw Failure.badArguments("get command needs one argument as key and an optional argument as range_end");
    }
    if (prefix && from) {
      throw Failure.badArguments("`--prefix` and `--from-key` cannot be set at the same time, choose one");
    }
    serializable(arguments.text("consistency"));
    if (words.size() > 1 && (prefix || from)) {
      throw Failure.badArguments(
          "too many arguments, only accept one argument when `--prefix` or `--from-key` is set");
    }
    var key = words.getFirst();
    if (prefix || from) {
      return prefix ? KeyRange.prefix(key) : KeyRange.from(key);
    }
    return words.size() > 1 ? KeyRange.between(key, words.get(1)) : KeyRange.single(key);
  }

  private static boolean serializable(String consistency) {
    return switch (consistency) {
      case "s" -> true;
      case "l" -> false;
      default -> throw badFeature("unknown consistency flag " + GoQuote.quote(consistency));
    };
  }

  private static SortOrder order(String text) {
    return switch (text.toUpperCase(Locale.ROOT)) {
      case "" -> SortOrder.NONE;
      case "ASCEND" -> SortOrder.ASCEND;
      case "DESCEND" -> SortOrder.DESCEND;
      default -> throw badFeature("bad sort order " + text);
    };
  }

  private static SortTarget target(String text) {
    return switch (text.toUpperCase(Locale.ROOT)) {
      case "", "KEY" -> SortTarget.KEY;
      case "CREATE" -> SortTarget.CREATE;
      case "MODIFY" -> SortTarget.MOD;
      case "VALUE" -> SortTarget.VALUE;
      case "VERSION" -> SortTarget.VERSION;
      default -> throw badFeature("bad sort target " + text);
    };
  }

  private static Failure badFeature(String text) {
    return new Failure(ExitCode.BAD_FEATURE, text);
  }
}
