package dev.keelson.orchestrator.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.Causes;
import dev.keelson.base.Product;
import dev.keelson.base.Sha256;
import dev.keelson.orchestrator.client.files.DiskReserve;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The installed {@code lib/upgrade.sh} and its directory.
 *
 * @param root {@code /}, except in tests
 */
record UpgradeScript(Path home, Path root) {
  private static final String TIMEOUT_SECONDS = "300";

  Path packageFile() {
    return workDirectory().resolve("fetched/package");
  }

  Path keyFile() {
    return root.resolve(SignedChecksums.KEY_FILE.substring(1));
  }

  void createDirectory() throws IOException {
    Files.createDirectories(packageFile().resolveSibling(""),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  /** Returns the machine's facts. If the script fails, its error is reported as the obstacle. */
  MachineReport describe() {
    var values = new HashMap<String, String>();
    try {
      values.put("machine", Sha256.hex(Files.readString(Path.of("/proc/sys/kernel/random/boot_id"))
          + Files.readSymbolicLink(Path.of("/proc/self/ns/net"))).substring(0, 16));
      // Read first, so that a final state comes with the final version. The script may be broken during an upgrade.
      var state = workDirectory().resolve("state");
      if (Files.isReadable(state)) {
        parse(Files.readString(state), values);
      }
      parse(run("describe", String.valueOf(ProcessHandle.current().pid())), values);
    } catch (IOException failed) {
      values.put("obstacle", "INSTALLING".equals(values.get("state")) ? "" : Causes.of(failed));
    }
    var installed = new MachineReport.Installed(values.getOrDefault("version", Product.version()),
        Product.architecture(), PackageKind.valueOf(values.getOrDefault("kind", "none").toUpperCase(Locale.ROOT)),
        values.getOrDefault("prefix", ""), freeBytes(), values.getOrDefault("previous", ""));
    return new MachineReport(values.getOrDefault("machine", ""), installed, values.getOrDefault("obstacle", ""),
        Files.exists(root.resolve(MachineReport.SWITCH.substring(1))), values.getOrDefault("order", ""),
        MachineReport.State.valueOf(values.getOrDefault("state", "NONE")), values.getOrDefault("message", ""));
  }

  /** Returns the output, which is the exception's message if the script fails. */
  String run(String... arguments) throws IOException {
    var script = home.resolve("lib/upgrade.sh");
    if (!Files.exists(script)) {
      throw new IOException("it was not installed from a package");
    }
    var command = new ArrayList<>(List.of("timeout", TIMEOUT_SECONDS, "sh", script.toString()));
    command.addAll(List.of(arguments));
    var process = new ProcessBuilder(command).redirectErrorStream(true).redirectInput(new File("/dev/null")).start();
    try (var output = process.getInputStream()) {
      var text = new String(output.readAllBytes(), UTF_8).strip();
      int code = process.waitFor();
      if (code != 0) {
        throw new IOException(text.isEmpty() ? script + " exited with code " + code : text.replace("\n", "; "));
      }
      return text;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for " + script, interrupted);
    }
  }

  private Path workDirectory() {
    return root.resolve(LocalUpgrades.DIRECTORY);
  }

  /** A fetched package counts as free, because the next order reuses or replaces it. */
  private long freeBytes() {
    var existing = Files.exists(workDirectory()) ? workDirectory() : workDirectory().resolveSibling("");
    return Math.min(spareBytes(home), spareBytes(existing)) + packageFile().toFile().length();
  }

  private static long spareBytes(Path directory) {
    return directory.toFile().getUsableSpace() - DiskReserve.of(directory);
  }

  private static void parse(String text, Map<String, String> values) {
    text.lines().map(line -> line.split("=", 2)).filter(pair -> pair.length == 2)
        .forEach(pair -> values.put(pair[0], pair[1]));
  }
}
