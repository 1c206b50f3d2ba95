package dev.keelson.acceptance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The {@code sh} blocks of the procedures in docs/store, played as they stand there by {@code runbook.sh}. Only
 * addresses and directories differ: all machines are this one.
 */
@Tag("store")
final class RunbookIT {
  private static final Duration LIMIT = Duration.ofMinutes(20);
  private static final int MACHINES = 7;
  private static final String CLIENT_PORT = "2379";

  private static final Pattern STEP = Pattern.compile("(?ms)^##+ (.*?)$(.*?)(?=^##|\\z)");
  private static final Pattern COMMANDS = Pattern.compile("(?ms)^```sh\n(.*?)^```$");
  private static final Pattern PLACE = Pattern.compile("10\\.0\\.0\\.(\\$?\\w)(?::(2379|2380))?");
  private static final Pattern DIRECTORY = Pattern.compile("(?<=[ =(])/(?=etc/|var/)");

  @TempDir Path home;
  private final List<String> clientPorts = ports();
  private final List<String> peerPorts = ports();

  @Test
  void every_step_does_what_it_says() throws Exception {
    var steps = Files.createDirectory(home.resolve("steps"));
    for (var page : List.of("members.md", "recovery.md", "security.md")) {
      for (var step : STEP.matcher(Files.readString(Path.of("..", "docs", "store", page))).results().toList()) {
        var commands = COMMANDS.matcher(step.group(2)).results()
            .map(block -> block.group(1)).collect(Collectors.joining());
        if (!commands.isEmpty()) {
          Files.writeString(steps.resolve(step.group(1)), here(commands), StandardOpenOption.CREATE_NEW);
        }
      }
    }
    var play = ServerProcess.start(
        List.of("bash", Path.of("src", "test", "resources", "runbook.sh").toAbsolutePath().toString()),
        Map.of("OURS", String.valueOf(Program.ours().executable().getParent()),
            "CLIENT_PORTS", String.join(" ", clientPorts), "PEER_PORTS", String.join(" ", peerPorts),
            "ETCDCTL_DIAL_TIMEOUT", "60s", "ETCDCTL_COMMAND_TIMEOUT", "60s"), home);
    try {
      assertEquals(0, play.awaitExit(LIMIT), play::tail);
      assertFalse(hasEntries(steps), "a step was not played");
    } finally {
      if (play.isAlive()) {
        play.kill();
      }
    }
  }

  private String here(String commands) {
    var placed = PLACE.matcher(commands).replaceAll(place -> "127.0.0.1" + port(place).replace("$", "\\$"));
    return DIRECTORY.matcher(placed).replaceAll(home + "/")
        .replace("/usr/bin/", Program.etcdctl().getParent() + "/");
  }

  private String port(MatchResult place) {
    if (place.group(2) == null) {
      return "";
    }
    boolean forClients = place.group(2).equals(CLIENT_PORT);
    var machine = place.group(1);
    return ":" + (machine.startsWith("$")
        ? "${" + (forClients ? "client" : "peer") + "[" + machine + "]}"
        : (forClients ? clientPorts : peerPorts).get(Integer.parseInt(machine) - 1));
  }

  private static boolean hasEntries(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      return files.findAny().isPresent();
    }
  }

  private static List<String> ports() {
    return IntStream.range(0, MACHINES).mapToObj(_ -> Integer.toString(Ports.free())).toList();
  }
}
