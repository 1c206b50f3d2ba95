package dev.keelson.setup.machine;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;

/** The systemd of this machine, through {@code systemctl} and {@code journalctl}. */
public final class Systemctl implements Systemd {
  @Override
  public boolean isRunning() {
    return Files.isDirectory(Path.of("/run/systemd/system")); // the test of sd_booted(3)
  }

  @Override
  public UnitState state(Unit unit) throws IOException, InterruptedException {
    return parse(systemctl("show", "--property=LoadState,UnitFileState,ActiveState,SubState,NRestarts",
        unit.fileName()));
  }

  static UnitState parse(String shown) {
    var properties = new HashMap<String, String>();
    shown.lines().map(line -> line.split("=", 2)).filter(pair -> pair.length == 2)
        .forEach(pair -> properties.put(pair[0], pair[1]));
    var restarts = properties.getOrDefault("NRestarts", "");
    return new UnitState("loaded".equals(properties.get("LoadState")),
        "enabled".equals(properties.get("UnitFileState")), properties.getOrDefault("ActiveState", "inactive"),
        properties.getOrDefault("SubState", "dead"), restarts.matches("\\d{1,9}") ? Integer.parseInt(restarts) : 0);
  }

  @Override
  public void enable(Unit unit) throws IOException, InterruptedException {
    systemctl("enable", unit.fileName());
  }

  @Override
  public void disable(Unit unit) throws IOException, InterruptedException {
    systemctl("disable", unit.fileName());
  }

  @Override
  public void start(Unit unit) throws IOException, InterruptedException {
    clearFailure(unit);
    systemctl("start", "--no-block", unit.fileName());
  }

  @Override
  public void stop(Unit unit) throws IOException, InterruptedException {
    systemctl("stop", unit.fileName());
    clearFailure(unit);
  }

  private static void clearFailure(Unit unit) throws InterruptedException {
    try {
      systemctl("reset-failed", unit.fileName());
    } catch (ToolFailure _) {
      // systemd refuses this for a unit that is not in its memory, and such a unit has not failed.
    }
  }

  @Override
  public List<String> lastLog(Unit unit, Instant since, int lines) throws InterruptedException {
    try {
      // With --reverse, the limit counts from the newest line, whatever --since selects.
      return Tools.HOST.run("journalctl", "--quiet", "--no-pager", "--all", "--output=cat", "--reverse",
          "--lines=" + lines, "--since=@" + since.getEpochSecond(), "_SYSTEMD_UNIT=" + unit.fileName())
          .lines().toList().reversed();
    } catch (ToolFailure noJournal) {
      return List.of();
    }
  }

  private static String systemctl(String... arguments) throws ToolFailure, InterruptedException {
    var command = new String[arguments.length + 1];
    command[0] = "systemctl";
    System.arraycopy(arguments, 0, command, 1, arguments.length);
    return Tools.HOST.run(command);
  }
}
