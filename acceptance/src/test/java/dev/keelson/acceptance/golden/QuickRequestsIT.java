package dev.keelson.acceptance.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Java reads the response to the C program's request as that to its own, so both must send the same bytes. */
@Tag("store")
final class QuickRequestsIT {
  /** On a busy machine, a server may need longer to say hello than the C program waits. */
  private static final int TRIES = 10;

  /** Lines of the standard input follow after {@code |}. */
  private static final List<String> COMMANDS = List.of(
      "get a b -w json --limit=3", "put a 1 --lease=694d77aa9e38260f -wfields", "del --prefix '' --hex",
      "txn|value(\"a b\") = \"\"|mod(\"a\") > \"0\"|c(\"a\") < \"7\"|ver(\"a\") != \"300\"|"
          + "|put a \"1 2\"|del a b||get a|",
      "lock l --ttl=7 -- true", "elect e me", "elect -l e",
      "lease revoke 7fffffffffffffff", "lease keep-alive --once 1f", "lease timetolive 1F --keys", "lease list",
      "endpoint status", "endpoint status --cluster -w table", "member list", "member list --consistency=s",
      "alarm list", "auth enable", "auth disable", "auth status",
      "user add ann:se:cret", "user add ann:x --new-user-password=secret", "user add ann --no-password",
      "user add ann --interactive=false|se cret|more", "user passwd ann --interactive=false|secret",
      "user get ann --detail", "user list", "user delete ann", "user grant-role ann r", "user revoke-role ann r",
      "role add r", "role get r", "role list", "role delete r",
      "role grant-permission r read a", "role grant-permission r Write a b",
      "role grant-permission r readwrite --prefix a", "role grant-permission r read --from-key ''",
      "role revoke-permission r a --prefix",
      "--user ann:se:cret get a", "--user=ann:x --password=secret watch a");

  @Test
  void the_first_request_is_sent_without_java_and_is_the_same(@TempDir Path home) throws IOException {
    var withoutJava = WithoutJava.copy(home);
    try (var java = new ResidentEtcdctl(Program.etcdctlUnderTest(), home)) {
      for (var command : COMMANDS) {
        var parts = List.of(command.split("\\|", -1));
        var words = " --command-timeout=1m " + parts.getFirst();
        var input = parts.subList(1, parts.size());
        var expected = request(environment -> java.run("etcdctl" + words, input, environment));
        assertTrue(expected.contains("/etcdserverpb."), command);

        var line = new Line("", withoutJava + words, input, new Line.Ending.Own(), Line.Manner.PLAIN,
            Optional.empty(), Optional.empty());
        var actual = "";
        for (int tried = 0; tried < TRIES && actual.isEmpty(); tried++) {
          actual = request(environment -> CommandRun.of(line, line.command(), input, environment, home));
        }
        assertEquals(expected, actual, command);
      }
    }
  }

  /** Its path and its message. The server refuses it for good, so there is no second one. */
  private static String request(Consumer<Map<String, String>> etcdctl) throws IOException {
    try (var server = new BrokenServer(List.of(BrokenServer.headers(true, "grpc-status", "7")))) {
      etcdctl.accept(Map.of("ETCDCTL_API", "3", "ETCDCTL_ENDPOINTS", server.address()));
      return server.request();
    }
  }
}
