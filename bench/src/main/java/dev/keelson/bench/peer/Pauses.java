package dev.keelson.bench.peer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the members' stop-the-world pauses from the JVM's safepoint log. */
public final class Pauses {
  private static final Pattern TOTAL = Pattern.compile("Total: (\\d+) ns");

  private final List<Path> logs;

  private Pauses(List<Path> logs) {
    this.logs = logs;
  }

  /** Enables the safepoint log on all members. */
  public static Pauses record(Cluster members) throws IOException, InterruptedException {
    var logs = new ArrayList<Path>();
    for (long pid : members.pids()) {
      var log = members.home().resolve("pauses-" + pid + ".log");
      Jcmd.run(pid, "VM.log", "output=" + log, "what=safepoint");
      logs.add(log);
    }
    return new Pauses(logs);
  }

  public Duration longest() throws IOException {
    var all = new StringBuilder();
    for (var log : logs) {
      all.append(Files.readString(log));
    }
    return Duration.ofNanos(TOTAL.matcher(all).results().mapToLong(pause -> Long.parseLong(pause.group(1))).max()
        .orElseThrow(() -> new IOException("no JVM pauses were logged in " + logs)));
  }
}
