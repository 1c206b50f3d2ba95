package dev.keelson.agent.volume.replica;

import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.agent.volume.home.ImageFiles;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.file.Mount;
import dev.keelson.orchestrator.replication.DrbdState;
import dev.keelson.orchestrator.value.RecordJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs DRBD's programs for one volume. Its files are in {@code /run}, so that they last as long as the device, and
 * nothing but the agent sets it up after a reboot. Stateless.
 */
record DrbdDevice(String volume) {
  private static final Path RUN = Path.of("/run/keelson/drbd");
  private static final Tools TOOLS = ImageFiles.TOOLS;
  private static final int MAJOR = 147;
  private static final String STATE = ".json";

  /** Returns the devices that this boot has set up. */
  static List<DrbdDevice> all() throws IOException {
    return OwnedFiles.entries(RUN).stream().map(file -> String.valueOf(file.getFileName()))
        .filter(name -> name.endsWith(STATE))
        .map(name -> new DrbdDevice(name.substring(0, name.length() - STATE.length()))).toList();
  }

  /** Ends the writes of frozen devices. DRBD reports some as successful, so their writers are killed before. */
  static void failAllBlocked(Runnable killWriters) throws IOException, InterruptedException {
    for (var device : all()) {
      var config = device.config();
      if (config.isPresent()) {
        device.failBlocked(config.get(), killWriters);
      }
    }
  }

  private void failBlocked(DrbdConfig config, Runnable killWriters) throws IOException, InterruptedException {
    if (status(config).state().isFrozen()) {
      failWrites(config);
      killWriters.run();
      resume(config);
    }
  }

  /** Removes all devices and their files. The pods must be gone. */
  static void removeAll() throws IOException, InterruptedException {
    for (var device : all()) {
      var config = device.config().orElseThrow();
      device.failBlocked(config, () -> { }); // The peer may have left since the last device was removed.
      unmount(config);
      device.detach(config);
    }
    for (var file : OwnedFiles.entries(RUN)) {
      Files.delete(file);
    }
    Files.deleteIfExists(RUN);
  }

  Optional<DrbdConfig> config() throws IOException {
    try {
      return Optional.of(RecordJson.decode(Files.readAllBytes(file(STATE)), DrbdConfig.class));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  static DrbdStatus status(DrbdConfig config) throws IOException {
    return DrbdStatus.read().getOrDefault(config.minor(), DrbdStatus.DETACHED);
  }

  static Path path(DrbdConfig config) {
    return Path.of("/dev/drbd" + config.minor());
  }

  static boolean isMounted(DrbdConfig config) throws IOException {
    return Mount.readTable(Mount.OWN_TABLE).stream().map(Mount::device)
        .anyMatch((MAJOR + ":" + config.minor())::equals);
  }

  static void unmount(DrbdConfig config) throws IOException, InterruptedException {
    if (isMounted(config)) {
      TOOLS.run("umount", "-n", "--all-targets", path(config).toString());
    }
  }

  void attach(ReplicaHome home, DrbdConfig config, long bandwidth) throws IOException, InterruptedException {
    TOOLS.run("modprobe", "drbd");
    if (DrbdStatus.read().containsKey(config.minor())) {
      throw new IOException("another program uses " + path(config) + "; give its resource another minor number");
    }
    Permissions.set(Files.createDirectories(RUN), Permissions.PRIVATE_DIRECTORY);
    link(".home", home.directory());
    configure(config, "", bandwidth);
    var loops = new ArrayList<String>();
    try {
      loops.add(link(".disk", loop(home.disk())));
      loops.add(link(".metadata", loop(home.metadata())));
      for (var command : List.of("new-resource", "new-minor", "attach")) {
        drbdadm(command);
      }
    } finally {
      for (var loop : loops) {
        TOOLS.run("losetup", "--detach", loop); // The kernel does that when DRBD closes it.
      }
    }
  }

  private static Path loop(Path file) throws IOException, InterruptedException {
    var loop = TOOLS.run("losetup", "--find", "--show", "--nooverlap", file.toString()).strip();
    try {
      TOOLS.run("losetup", "--direct-io=on", loop); // A secondary would fill its page cache for nothing.
    } catch (ToolFailure _) {
      // Not every file system has direct I/O.
    }
    ImageFiles.refuseDiscards(file);
    return Path.of(loop);
  }

  private String link(String suffix, Path target) throws IOException {
    Files.deleteIfExists(file(suffix));
    Files.createSymbolicLink(file(suffix), target);
    return target.toString();
  }

  /** The device must have no connection, because the state file tells which peer a connection is to. */
  void configure(DrbdConfig config, String secret, long bandwidth) throws IOException {
    AtomicFile.writeSecret(file(STATE), RecordJson.write(config).toString());
    AtomicFile.writeSecret(file(".res"), config.text(resource(), file(""), secret, bandwidth));
  }

  /**
   * Uses only the device's own file, so that the machine's other resources and Keelson's do not affect each other.
   * drbdadm remembers that file for the handlers, which the kernel calls through it.
   */
  void drbdadm(String... words) throws IOException, InterruptedException {
    TOOLS.run(Stream.of(List.of("drbdadm", "--config-file", file(".res").toString()), List.of(words),
        List.of(resource())).flatMap(List::stream).toArray(String[]::new));
  }

  void disconnect(DrbdConfig config) throws IOException, InterruptedException {
    try {
      drbdadm("disconnect", "--force");
    } catch (ToolFailure failed) { // It fails without a connection, which the peer can end at any time.
      if (status(config).state().connection() != DrbdState.Connection.STAND_ALONE) {
        throw failed;
      }
    }
  }

  /** Afterwards, only the writes that are blocked now can succeed. */
  void failWrites(DrbdConfig config) throws IOException, InterruptedException {
    disconnect(config);
    if (status(config).state().disk() != DrbdState.Disk.DISKLESS) {
      TOOLS.run("drbdsetup", "detach", Integer.toString(config.minor()), "--force");
    }
  }

  /** Lets blocked writes go on. */
  static void resume(DrbdConfig config) throws IOException, InterruptedException {
    if (status(config).state().isFrozen()) {
      TOOLS.run("drbdsetup", "resume-io", Integer.toString(config.minor()));
    }
  }

  /** Lets DRBD see that the images have grown. */
  void refreshSizes() throws IOException, InterruptedException {
    for (var suffix : List.of(".metadata", ".disk")) {
      TOOLS.run("losetup", "--set-capacity", Files.readSymbolicLink(file(suffix)).toString());
    }
  }

  void detach(DrbdConfig config) throws IOException, InterruptedException {
    var status = DrbdStatus.read().get(config.minor());
    if (status != null) {
      if (status.state().isPrimary()) {
        TOOLS.run("drbdsetup", "secondary", Integer.toString(config.minor()));
      }
      disconnect(config);
    }
    if (Files.exists(Path.of("/proc/drbd"))) {
      TOOLS.run("drbdsetup", "down", resource());
    }
    for (var suffix : List.of(".res", ".disk", ".metadata", ".home", STATE)) {
      Files.deleteIfExists(file(suffix));
    }
  }

  private String resource() {
    return "keelson-" + volume;
  }

  private Path file(String suffix) {
    return RUN.resolve(volume + suffix);
  }
}
