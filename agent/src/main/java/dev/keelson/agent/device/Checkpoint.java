package dev.keelson.agent.device;

import dev.keelson.base.Causes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's prepared claims, in memory and in one file each. Thread-safe if a writer holds the claim's lock. */
final class Checkpoint {
  private static final Logger LOG = LoggerFactory.getLogger(Checkpoint.class);

  private final CheckpointFiles<PreparedClaim> files;
  private final Map<String, PreparedClaim> claims;

  Checkpoint(Path directory) throws IOException {
    this.files = new CheckpointFiles<>(directory, PreparedClaim.class);
    this.claims = new ConcurrentHashMap<>(files.readAll("its claim is prepared again when a container needs it"));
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
    try {
      files.write(claim.uid(), claim);
    } catch (IOException failed) {
      throw new DeviceFailure(
          "cannot write the checkpoint of ResourceClaim " + claim.name() + ": " + Causes.of(failed));
    }
    claims.put(claim.uid(), claim);
  }

  /** Like {@link #put}, but tolerates a failed write, so that pods can be evicted from a full disk. */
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
      files.delete(claim.uid());
    } catch (IOException failed) {
      throw new DeviceFailure(
          "cannot delete the checkpoint of ResourceClaim " + claim.name() + ": " + Causes.of(failed));
    }
    claims.remove(claim.uid());
  }
}
