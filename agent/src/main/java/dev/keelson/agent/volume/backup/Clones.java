package dev.keelson.agent.volume.backup;

import dev.keelson.agent.volume.jail.Bind;
import dev.keelson.agent.volume.jail.Jail;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates copies of volumes that share their blocks, on file systems with reflinks.
 *
 * @param directory holds the clones, beside the volumes
 */
record Clones(Path directory, Jail jail) {
  private static final Logger LOG = LoggerFactory.getLogger(Clones.class);

  /** Tries a reflink, because support depends on the mkfs options, and across two mounts needs Linux 5.18. */
  boolean arePossible(Path data) throws IOException, InterruptedException {
    var store = Files.getFileStore(data);
    if (store.type().startsWith("ext") || !store.equals(Files.getFileStore(directory.resolveSibling(".")))) {
      return false;
    }
    var sample = create("sample");
    Files.writeString(sample.resolve("file"), "content");
    return copy(sample, create("sample")).code() == 0;
  }

  /** Clones a volume. Empty if a file cannot be cloned, such as one without copy-on-write on btrfs. */
  Optional<Path> cloneVolume(Path data) throws IOException, InterruptedException {
    var clone = create("clone");
    var exit = copy(data, clone);
    if (exit.code() != 0) {
      LOG.info("Failed to clone {}; its pods stay paused for the last pass: {}", data,
          ProcessResult.brief(exit.errors()));
      return Optional.empty();
    }
    return Optional.of(clone);
  }

  /** A clone gets the mode of its volume, so the directory above keeps other users out. */
  private Path create(String prefix) throws IOException {
    var mode = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
    return Files.createTempDirectory(Files.createDirectories(directory, mode), prefix);
  }

  private ProcessResult copy(Path from, Path to) throws IOException, InterruptedException {
    return ProcessResult.await(jail.start(List.of(new Bind(from, "/data", false), new Bind(to, "/clone", true)),
        Map.of(),
        List.of("cp", "-a", "--reflink=always", "-T", "/data", "/clone")), _ -> { });
  }
}
