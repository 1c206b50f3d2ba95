package dev.keelson.setup.install;

import dev.keelson.base.file.FileSync;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.operations.backup.file.Contents;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.setup.machine.MachineLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moves the state of a machine aside while its programs are stopped, and puts a restored one in its place. Pods and
 * local volumes are not touched. After an interruption, the next run finds what is left to move.
 *
 * @param backup the contents of a backup, whose keys replace the {@link Part#KEYS}
 * @param source present if the {@link Staging} has a new member: the name of its backup, or empty for own data
 */
record Replacement(Set<Part> parts, Contents backup, Optional<String> source) {
  /** The prefix of the directories for what is moved aside. A timestamp follows it. */
  static final String PREFIX = "replaced-";

  /** The file with the names that the operator has added to the server's certificate. */
  static final String NAMES_FILE = "apiserver.san";

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** The state to move aside. Credentials include the known servers, so the agent cannot fail over to old data. */
  enum Part { MEMBER, KEYS, NODE_CREDENTIALS, KNOWN_SERVERS }

  static Replacement of(Set<Part> parts) {
    return of(parts, Optional.empty());
  }

  static Replacement of(Set<Part> parts, Optional<String> source) {
    return new Replacement(parts, new Contents(Map.of(), Map.of(), Map.of()), source);
  }

  void apply(MachineLayout layout, Plan plan, Progress progress) throws IOException {
    var files = plan.files();
    addNamedFiles(files.pki(), progress); // first, because their directories may be read-only
    var name = PREFIX + TIME.format(progress.host().now());
    if (parts.contains(Part.NODE_CREDENTIALS) || parts.contains(Part.KNOWN_SERVERS)) {
      var old = new ArrayList<>(List.of(files.agentData().resolve("servers.json")));
      if (parts.contains(Part.NODE_CREDENTIALS)) {
        old.addAll(files.nodeKubeconfigs());
      }
      moveInto(files.agentData().resolve("pki"), name, old);
    }
    if (!parts.contains(Part.MEMBER) && !parts.contains(Part.KEYS)) {
      return;
    }
    var staging = new Staging(files.serverData());
    if (source.isPresent()) {
      staging.begin(source.get());
    }
    var aside = files.hasMember() || Files.exists(files.pki().resolve("ca.crt"))
        ? Optional.of(backUpKeys(layout, files, name)) : Optional.<Path>empty();
    if (parts.contains(Part.KEYS)) {
      replaceKeys(files);
      if (source.isPresent()) { // the next run may need it to open the backup
        plan.serverToken().orElseThrow().write(files.serverToken());
      }
    }
    if (parts.contains(Part.MEMBER)) {
      for (var log : plan.config().server("wal-dir").filter(text -> !text.isEmpty()).map(Path::of).stream().toList()) {
        moveInto(log, name, List.of(log.resolve("ratis"), log.resolve("member")));
      }
      if (files.hasMember()) {
        move(files.serverData().resolve("member"), aside.orElseThrow());
      }
    }
    if (source.isPresent()) {
      move(staging.member(), files.serverData());
    }
    aside.ifPresent(directory -> progress.step("The server's former data, keys and settings are in " + directory));
  }

  /** Writes the backup's files that settings refer to. An existing file belongs to the operator, and stays. */
  private void addNamedFiles(Path pki, Progress progress) throws IOException {
    for (var named : new TreeMap<>(backup.named()).entrySet()) {
      var file = pki.resolve(named.getKey());
      if (Files.notExists(file)) {
        Installer.createPrivate(file.resolveSibling(""));
        progress.host().write(file, named.getValue());
        progress.step("Wrote " + file + " from the backup");
      }
    }
  }

  /** Copies the keys and the configuration. Their directories may be on other disks, or hold the operator's files. */
  private static Path backUpKeys(MachineLayout layout, MachineFiles files, String name) throws IOException {
    var aside = create(files.serverData(), name);
    for (var key : keyFiles()) {
      copy(files.pki().resolve(key), aside.resolve("pki").resolve(key));
    }
    copy(layout.config(), aside.resolve("config.yaml"));
    return aside;
  }

  private static List<String> keyFiles() {
    return Stream.concat(Stream.of(JoinToken.SERVER_FILE, NAMES_FILE), SharedKeyFiles.NAMES.stream()).toList();
  }

  /** The server derives its certificates and kubeconfigs from the keys when it starts. */
  private void replaceKeys(MachineFiles files) throws IOException {
    Files.deleteIfExists(files.serverToken());
    Files.deleteIfExists(files.adminKubeconfig());
    Installer.createPrivate(files.pki());
    SharedKeyFiles.change(files.pki(), SharedKeyFiles.NAMES.stream()
        .collect(Collectors.toMap(key -> key, key -> backup.keys().getOrDefault(key, ""))));
  }

  private static void copy(Path file, Path target) throws IOException {
    if (Files.exists(file)) {
      Files.createDirectories(target.getParent());
      FileSync.sync(Files.copy(file, target));
    }
  }

  private static void moveInto(Path parent, String name, List<Path> paths) throws IOException {
    var existing = paths.stream().filter(Files::exists).toList();
    if (!existing.isEmpty()) {
      var aside = create(parent, name);
      for (var path : existing) {
        move(path, aside);
      }
    }
  }

  private static void move(Path path, Path directory) throws IOException {
    Files.move(path, directory.resolve(path.getFileName()));
    FileSync.sync(directory);
  }

  /** Adds a number to a name that exists, as after the clock was set back. */
  private static Path create(Path parent, String name) throws IOException {
    var directory = parent.resolve(name);
    for (int number = 2; Files.exists(directory); number++) {
      directory = parent.resolve(name + "-" + number);
    }
    Installer.createPrivate(directory);
    return directory;
  }

  @Override
  public String toString() {
    return parts.toString();
  }
}
