package dev.keelson.agent.cgroup;

import dev.keelson.agent.linux.Removal;
import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.base.worker.Wait;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Manages the systemd slice units of pods. Uses {@code systemctl}, which needs no D-Bus daemon. All files are below
 * {@code /run}, so a reboot removes them.
 *
 * @param run systemd's runtime directory
 */
record SliceUnits(Path run, Systemctl systemctl) {
  static final SliceUnits SYSTEM = new SliceUnits(Path.of("/run/systemd"), SliceUnits::execute);

  private static final String DROP_IN = "50-keelson.conf";
  private static final String TOP = CgroupDriver.SYSTEMD.top();
  /** A name that ends with a dash applies to all units that begin with it. */
  private static final List<String> SLICES = List.of(TOP, "kubepods-.slice");
  private static final String SCOPES = "cri-containerd-.scope";
  private static final Pattern VERSION = Pattern.compile("systemd (\\d{1,9})");
  private static final int SCOPE_OOM_POLICY_SINCE = 252;
  /** systemd does not respond while it re-executes itself, as during a package upgrade. */
  private static final int ATTEMPTS = 4;
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  interface Systemctl {
    String run(List<String> arguments) throws IOException;
  }

  private static String execute(List<String> arguments) throws IOException {
    var command = Stream.concat(Stream.of("systemctl"), arguments.stream()).toArray(String[]::new);
    try {
      return Wait.forAttempts(ATTEMPTS).every(RETRY_DELAY)
          .retrying(ToolFailure.class::isInstance, () -> Tools.HOST.run(command));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while running " + String.join(" ", command));
    }
  }

  /** Writes the settings that all slices and scopes share. Must precede the first {@link #start}. */
  void install(boolean unified) throws IOException {
    for (var slices : SLICES) {
      write(slices, """
          # At shutdown the Keelson agent stops pods in order, so systemd must not stop them at the same time.
          [Unit]
          DefaultDependencies=no
          """);
    }
    write(SCOPES, """
        # Containers that were killed do not remain as failed units.
        [Unit]
        CollectMode=inactive-or-failed
        [Scope]
        # The pod's slice has the limit. DefaultTasksMax is only a few thousand on a small machine.
        TasksMax=infinity
        """ + (unified && hasScopeOomPolicy() ? """
        # Without this, "systemctl daemon-reload" resets memory.oom.group.
        OOMPolicy=kill
        """ : ""));
  }

  private boolean hasScopeOomPolicy() throws IOException {
    var version = VERSION.matcher(systemctl.run(List.of("--version")));
    return version.find() && Integer.parseInt(version.group(1)) >= SCOPE_OOM_POLICY_SINCE;
  }

  /** An unchanged file is left alone, or systemd would ask for a reload. */
  private void write(String units, String text) throws IOException {
    var directory = Files.createDirectories(dropInDirectory(units));
    if (!ControlFiles.text(directory, DROP_IN).equals(text.strip())) {
      ControlFiles.write(directory, DROP_IN, text);
    }
  }

  private Path dropInDirectory(String units) {
    return run.resolve("system").resolve(units + ".d");
  }

  /** Returns where {@code systemctl set-property --runtime} stores a unit's properties. */
  private Path propertiesDirectory(String unit) {
    return run.resolve("system.control").resolve(unit + ".d");
  }

  /** Whether the agent's drop-ins exist. Without them, a {@code kubepods.slice} belongs to a kubelet. */
  boolean isInstalled() {
    return Files.exists(dropInDirectory(TOP).resolve(DROP_IN));
  }

  boolean hasProperties(String unit) {
    return Files.exists(propertiesDirectory(unit));
  }

  void start(String unit) throws IOException {
    systemctl.run(List.of("start", unit));
  }

  /** Sets unit properties, which systemd applies at once and again after each reload. */
  void set(String unit, List<String> properties) throws IOException {
    var arguments = new ArrayList<>(List.of("set-property", "--runtime", unit));
    arguments.addAll(properties);
    systemctl.run(arguments);
  }

  /** Stops a unit with all units in it, and deletes its properties. {@code systemctl revert} would reload systemd. */
  void stop(String unit) throws IOException {
    systemctl.run(List.of("stop", unit));
    Removal.deleteTree(propertiesDirectory(unit));
  }

  /** Stops all slices, and deletes all their files. */
  void uninstall() throws IOException {
    stop(TOP);
    for (var directory : ControlFiles.groups(run.resolve("system.control"))) {
      if (directory.getFileName().toString().matches("kubepods-.*\\.slice\\.d")) {
        Removal.deleteTree(directory);
      }
    }
    // The file that isInstalled looks for goes last, so that an interrupted removal can be repeated.
    for (var units : Stream.concat(SLICES.stream(), Stream.of(SCOPES)).toList().reversed()) {
      Files.deleteIfExists(dropInDirectory(units).resolve(DROP_IN));
      try {
        Files.deleteIfExists(dropInDirectory(units));
      } catch (DirectoryNotEmptyException _) {
        // The operator has drop-ins there too.
      }
    }
  }
}
