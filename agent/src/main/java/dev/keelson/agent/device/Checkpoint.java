package dev.keelson.agent.device;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.gotext.Causes;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The prepared claims of a node, in memory and in one file each. The caller holds the lock of the claim it changes. */
final class Checkpoint {
  private static final Logger LOG = LoggerFactory.getLogger(Checkpoint.class);
  private static final String SUFFIX = ".json";

  private final Path directory;
  private final Map<String, PreparedClaim> claims = new ConcurrentHashMap<>();

  /** Not loaded on a node without claims. */
  private static final class Format {
    static final ObjectMapper JSON = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private Format() {}
  }

  Checkpoint(Path directory) throws IOException {
    this.directory = directory;
    for (var file : OwnedFiles.entries(directory)) {
      if (file.toString().endsWith(SUFFIX)) {
        read(file);
      }
    }
  }

  private void read(Path file) throws IOException {
    try {
      var claim = Format.JSON.readValue(Files.readAllBytes(file), PreparedClaim.class);
      claims.put(claim.uid(), claim);
    } catch (JsonProcessingException damaged) {
      LOG.warn("Deleting the damaged checkpoint {}; its claim is prepared again when a container needs it", file);
      Files.delete(file);
    }
  }

  Optional<PreparedClaim> get(String uid) {
    return Optional.ofNullable(claims.get(uid));
  }

  Stream<PreparedClaim> all() {
    return claims.values().stream();
  }

  void put(PreparedClaim claim) throws DeviceFailure {
    if (claim.equals(claims.get(claim.uid()))) {
      return;
    }
    var draft = directory.resolve(claim.uid() + ".new");
    try {
      Files.createDirectories(directory);
      Files.write(draft, Format.JSON.writeValueAsBytes(claim));
      force(draft);
      Files.move(draft, directory.resolve(claim.uid() + SUFFIX), StandardCopyOption.ATOMIC_MOVE);
      force(directory);
    } catch (IOException failed) {
      throw new DeviceFailure(
          "cannot write the checkpoint of ResourceClaim " + claim.name() + ": " + Causes.of(failed));
    }
    claims.put(claim.uid(), claim);
  }

  /** Needs no space on the disk, so that pods can be evicted from a full one. */
  void putIfPossible(PreparedClaim claim) {
    try {
      put(claim);
    } catch (DeviceFailure failed) {
      LOG.warn("Continuing without a checkpoint: {}", failed.text());
      claims.put(claim.uid(), claim);
    }
  }

  void remove(PreparedClaim claim) throws DeviceFailure {
    try {
      Files.deleteIfExists(directory.resolve(claim.uid() + ".new"));
      Files.deleteIfExists(directory.resolve(claim.uid() + SUFFIX));
    } catch (IOException failed) {
      throw new DeviceFailure(
          "cannot delete the checkpoint of ResourceClaim " + claim.name() + ": " + Causes.of(failed));
    }
    claims.remove(claim.uid());
  }

  private static void force(Path path) throws IOException {
    try (var channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
