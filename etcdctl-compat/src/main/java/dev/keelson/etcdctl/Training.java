package dev.keelson.etcdctl;

import dev.keelson.etcdctl.terminal.Terminal;
import dev.keelson.etcdctl.v2.V2Program;
import java.util.List;

/**
 * Runs several command lines in one process, each given as a single argument, to record the classes for the AOT cache.
 * Commands of the v2 API start with {@code ETCDCTL_API=2}.
 */
public final class Training {
  private static final String V2 = "ETCDCTL_API=2 ";

  private Training() {}

  public static void main(String[] lines) {
    var terminal = Terminal.ofThisProcess();
    for (var line : lines) {
      if (line.startsWith(V2)) {
        V2Program.run(List.of(line.substring(V2.length()).split(" ")), terminal);
      } else {
        Main.run(List.of(line.split(" ")), terminal);
      }
      terminal.flush();
    }
  }
}
