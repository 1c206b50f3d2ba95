package dev.keelson.bench.campaign;

import static dev.keelson.base.time.SystemTime.CLOCK;

import dev.keelson.bench.campaign.record.App;
import dev.keelson.bench.campaign.record.Records.Census;
import dev.keelson.bench.campaign.record.Records.Replica;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lists the processes on each machine from its /proc, independently of the API and without running a command there. */
record Processes(Machines machines) {
  /** Matches the PID, the probe's process name and the start time in /proc/PID/stat. Excludes zombies. */
  private static final Pattern REPLICA = Pattern.compile("(\\d+) \\(up:(\\w+)\\) [^Z](?: \\S+){18} (\\d+) ");
  private static final String PEER_PORT = ":%04X ".formatted(2380);
  private static final String AGENT_PORT = ":%04X ".formatted(10250);

  Census count() {
    var servers = new ArrayList<Integer>();
    var agents = new ArrayList<Integer>();
    var replicas = new ArrayList<Replica>();
    long time = CLOCK.millis();
    for (int machine : Machines.ALL) {
      try {
        var root = machines.initProcess(machine).resolve("root");
        // While the machine is off, its PID may have been reused.
        if (Files.readString(root.resolve("etc/hostname")).equals("m" + machine + "\n")) {
          replicas.addAll(replicas(machine, root.resolve("proc")));
          var sockets = listening(root.resolve("proc/1/net/tcp6")) + listening(root.resolve("proc/1/net/tcp"));
          if (sockets.contains(PEER_PORT)) {
            servers.add(machine);
          }
          if (sockets.contains(AGENT_PORT)) {
            agents.add(machine);
          }
        }
      } catch (IOException | UncheckedIOException | DirectoryIteratorException _) {
        // The machine is off.
      }
    }
    return new Census(time, servers, agents, replicas);
  }

  private static List<Replica> replicas(int machine, Path proc) throws IOException {
    var found = new ArrayList<Replica>();
    try (var processes = Files.newDirectoryStream(proc, "[0-9]*")) {
      for (var process : processes) {
        try {
          var stat = REPLICA.matcher(Files.readString(process.resolve("stat"), StandardCharsets.ISO_8859_1));
          if (stat.lookingAt()) {
            found.add(new Replica(App.ofKeyword(stat.group(2)), machine, stat.group(1) + "@" + stat.group(3)));
          }
        } catch (IOException _) {
          // The process has exited.
        }
      }
    }
    return found;
  }

  /** Listening sockets have the state 0A, and come first. */
  private static String listening(Path table) throws IOException {
    if (!Files.exists(table)) {
      return "";
    }
    try (var lines = Files.lines(table)) {
      return lines.skip(1).takeWhile(line -> line.contains(" 0A ")).collect(Collectors.joining());
    }
  }
}
