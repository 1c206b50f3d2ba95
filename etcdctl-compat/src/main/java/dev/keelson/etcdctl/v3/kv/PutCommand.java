package dev.keelson.etcdctl.v3.kv;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.base.GoSyntaxException;
import dev.keelson.etcdctl.command.Arguments;
import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.go.GoNumber;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.v3.client.Rpcs;
import dev.keelson.etcdctl.v3.session.Session;
import dev.keelson.etcdctl.v3.session.Words;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** {@code put}: sets a key. */
final class PutCommand {
  private static final String USAGE_ERROR = "put command needs 1 argument and input from stdin or 2 arguments";

  static final List<Flag> FLAGS = List.of(
      Flag.bool("ignore-lease", "keep the key's current lease"),
      Flag.bool("ignore-value", "keep the key's current value"),
      Flag.text("lease", "0", "attach the key to the lease with this hexadecimal ID (0: no lease)"),
      Flag.bool("prev-kv", "also print the key with its previous value"));

  private PutCommand() {}

  static Command<Session> command() {
    return new Command<>(
        "put", "[options] <key> [value]", "Set a key; read the value from stdin if it is omitted",
        FLAGS, List.of("etcdctl put /colour/sky blue", "etcdctl put /colour/sky --lease=694d77aa9e38260f < file"),
        PutCommand::run);
  }

  private static void run(Session session) throws InterruptedException {
    var request = request(session.arguments(), session.terminal().in());
    session.report(new PutReport(session.callOnce(Rpcs.put(), request)));
  }

  /** Builds the request from the command line, and reads a missing value from {@code in}. */
  static PutRequest request(Arguments arguments, InputStream in) {
    var words = arguments.words();
    if (words.isEmpty()) {
      throw Failure.badArguments(USAGE_ERROR);
    }
    var ignoresValue = arguments.bool("ignore-value");
    if (ignoresValue && words.size() > 1) {
      throw Failure.badArguments("put command needs only 1 argument when 'ignore-value' is set");
    }
    return PutRequest.newBuilder()
        .setKey(Words.bytes(words.getFirst()))
        .setValue(ignoresValue ? ByteString.EMPTY : value(words, in))
        .setLease(lease(arguments.text("lease")))
        .setPrevKv(arguments.bool("prev-kv"))
        .setIgnoreValue(ignoresValue)
        .setIgnoreLease(arguments.bool("ignore-lease"))
        .build();
  }

  private static ByteString value(List<String> words, InputStream in) {
    if (words.size() > 1) {
      return Words.bytes(words.get(1));
    }
    try {
      var value = ByteString.readFrom(in);
      if (!value.isEmpty()) {
        return value;
      }
    } catch (IOException unreadable) {
      throw Failure.badArguments(USAGE_ERROR);
    }
    throw Failure.badArguments(USAGE_ERROR);
  }

  private static long lease(String text) {
    try {
      return GoNumber.parseInt(text, 16);
    } catch (GoSyntaxException invalid) {
      throw Failure.badArguments("bad lease ID (" + invalid.text() + "), expecting ID in Hex");
    }
  }
}
