package dev.keelson.setup.config;

import dev.keelson.api.etcd.local.NewMember;
import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.base.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Prevents an installed server or agent from starting without its data, as when a disk is not mounted. A server would
 * create a second cluster, and an agent would lose its local volumes. The evidence of the setup is a marker file beside
 * the configuration, because that is not on the data disk.
 *
 * @param config the main configuration file
 * @param data the program's data directory
 */
public record DataGuard(Path config, Program program, Path data) {
  /** The first line of a configuration file that init or join has created. */
  public static final String GENERATED = "# Written by keelson init or keelson join.";
  /** The file that init and join write into a data directory before they start its program. */
  public static final String FINGERPRINT = "settings.sha256";

  /** Returns the marker file, which exists once the program has had data. */
  public static Path marker(Path config, Program program) {
    return Path.of(config + "." + program.command() + "-initialized");
  }

  /**
   * Throws a UserError if the data is gone. Machines of earlier releases get their marker here.
   *
   * @param joins whether it has a join token. Such a server creates no cluster, and discards its member to repeat an
   *     unfinished join
   */
  void beforeStart(boolean isConfigGenerated, boolean joins) {
    boolean needsData = hasFingerprint() ? isMarked() && !joins : isMarked() || isConfigGenerated;
    if (needsData && !hasData()) {
      throw missingDataError();
    }
    try {
      if (hasFingerprint() && hasData()) {
        updateMarker();
      }
    } catch (IOException unwritable) { // a full or read-only root disk must not stop the program
      System.err.println("Failed to record that this machine is set up: " + Causes.of(unwritable));
    }
  }

  /** Accepts the present state of the directory: if it has no data, the program may create it. */
  public void updateMarker() throws IOException {
    if (!hasData()) {
      Files.deleteIfExists(marker(config, program));
    } else if (!isMarked()) {
      AtomicFile.writeSecret(marker(config, program),
          "While this file exists, keelson " + program.command() + " does not start without its data.\n");
    }
  }

  /** Whether the program has had data, and has none now. */
  public boolean isLost() {
    return isMarked() && !hasData();
  }

  public UserError missingDataError() {
    return new UserError("this machine was set up before, but the " + program.command() + "'s data is not in " + data
        + ": mount its disk. If the data is lost, " + (program == Program.AGENT
            ? "run \"keelson rejoin TOKEN@URL\""
            : "run \"keelson remove NAME\" on another server, then \"keelson reset\" and \"keelson join --as=server\""
                + " here; on an only server, run \"keelson restore FILE\", or \"keelson reset\" to start again"));
  }

  /** An unreadable directory counts as having data, so that the program itself reports the error. */
  private boolean hasData() {
    return (Files.exists(data) && !Files.isReadable(data))
        || (program == Program.SERVER ? NewMember.exists(data) : hasFingerprint() || Files.exists(data.resolve("pki")));
  }

  private boolean hasFingerprint() {
    return Files.exists(data.resolve(FINGERPRINT));
  }

  private boolean isMarked() {
    return Files.exists(marker(config, program));
  }
}
