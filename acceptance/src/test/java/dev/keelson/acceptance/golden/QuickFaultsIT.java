package dev.keelson.acceptance.golden;

import static dev.keelson.acceptance.golden.BrokenServer.BEGIN;
import static dev.keelson.acceptance.golden.BrokenServer.GOOD;
import static dev.keelson.acceptance.golden.BrokenServer.data;
import static dev.keelson.acceptance.golden.BrokenServer.frame;
import static dev.keelson.acceptance.golden.BrokenServer.headers;
import static dev.keelson.acceptance.golden.BrokenServer.join;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Where a server answers wrongly, or not at all, our etcdctl sends as many requests and says the same whether it begins
 * in C or in Java. Above all, no change is sent twice.
 */
@Tag("store")
final class QuickFaultsIT {
  private static final byte[] STATUS_OK = headers(true, "grpc-status", "0");
  private static final int[] GOING_AWAY_AFTER_STREAM_1 = {0, 0, 0, 1, 0, 0, 0, 0};

  /** What the server answers, to each of its connections one. */
  record Fault(String name, List<byte[]> answers) {
    static Fault of(String name, byte[]... answers) {
      return new Fault(name, List.of(answers));
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Fault> faults() {
    return Stream.of(
        Fault.of("closes", new byte[0]),
        Fault.of("speaks HTTP 1", "HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII)),
        Fault.of("goes away before", frame(7, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0), GOOD),
        Fault.of("goes away afterwards", join(frame(7, 0, 0, GOING_AWAY_AFTER_STREAM_1), GOOD)),
        Fault.of("goes away instead", frame(7, 0, 0, GOING_AWAY_AFTER_STREAM_1)),
        Fault.of("refuses", frame(3, 0, 1, 0, 0, 0, 7)),
        Fault.of("cancels", frame(3, 0, 1, 0, 0, 0, 8)),
        Fault.of("says only the status", headers(true, "grpc-status", "5")),
        Fault.of("says OK and nothing", STATUS_OK),
        Fault.of("says OK and half", join(BEGIN, data(0, 0, 0, 0, 4, 10), STATUS_OK)),
        Fault.of("says two things", join(BEGIN, data(0, 0, 0, 0, 0, 0, 0, 0, 0, 0), STATUS_OK)),
        Fault.of("compresses", join(BEGIN, data(1, 0, 0, 0, 0), STATUS_OK)),
        Fault.of("says nonsense", join(BEGIN, data(0, 0, 0, 0, 2, 0x12, 99), STATUS_OK)),
        Fault.of("ends without status", join(BEGIN, frame(0, 1, 1, 0, 0, 0, 0, 0))),
        Fault.of("is not gRPC", headers(true, "content-type", "text/html")),
        Fault.of("answers another question", frame(0, 0, 3, 0, 0, 0, 0, 0)),
        Fault.of("sends too large a frame", new byte[] {0x7f, 0, 0, 0, 0, 0, 0, 0, 1}),
        Fault.of("answers well", GOOD));
  }

  @TempDir Path home;

  @ParameterizedTest
  @MethodSource("faults")
  void a_change_has_the_same_outcome(Fault fault) throws IOException {
    assertEquals(outcome(fault, "no"), outcome(fault, ""));
  }

  private String outcome(Fault fault, String quick) throws IOException {
    try (var server = new BrokenServer(fault.answers)) {
      var command = Program.etcdctlUnderTest() + " --command-timeout=30s put a 1";
      var line = new Line("", command, List.of(), new Line.Ending.Own(), Line.Manner.PLAIN, Optional.empty(),
          Optional.empty());
      var outcome = CommandRun.of(line, command, List.of(),
          Map.of("ETCDCTL_API", "3", "ETCDCTL_ENDPOINTS", server.address(), "KEELSON_QUICK", quick), home);
      return (String.join("\n", outcome.lines()) + "\nafter " + server.requests() + " requests")
          .replaceAll("client-[0-9a-f-]{36}", "<client>").replaceAll("\"ts\":\"[^\"]*\"", "<time>")
          .replace(server.address(), "<address>");
    }
  }
}
