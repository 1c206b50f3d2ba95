package dev.keelson.bench.peer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Sends diagnostic commands to a running JVM with jcmd. */
public final class Jcmd {
  private Jcmd() {}

  public static void run(long pid, String... command) throws IOException, InterruptedException {
    var line = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
        Long.toString(pid)));
    line.addAll(List.of(command));
    Programs.run(line);
  }
}
