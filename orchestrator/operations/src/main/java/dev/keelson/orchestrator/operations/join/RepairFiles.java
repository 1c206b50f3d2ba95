package dev.keelson.orchestrator.operations.join;

import dev.keelson.base.TextFile;
import dev.keelson.base.file.FileSync;
import dev.keelson.orchestrator.operations.shared.Records;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Reads and writes the files with what a repair needs to know when the store is unreadable. Thread-safe. A damaged file
 * counts as absent, which at worst leaves the repair to the operator.
 *
 * @param directory {@code DATA-DIR/member}
 */
record RepairFiles(Path directory) {
  private static final String PEERS = "peers.json";
  private static final String DAMAGE = "damage.json";
  private static final String REPLACEMENT = "repair.json";

  record Peers(List<String> urls) {}

  record Damage(String cause) {}

  enum Phase { GRANTED, SET_ASIDE, ANNOUNCED }

  /** @param copy the name of the directory for the damaged files */
  record Replacement(Phase phase, long clusterId, RepairResponse grant, String copy, String cause) {
    Replacement withPhase(Phase next) {
      return new Replacement(next, clusterId, grant, copy, cause);
    }
  }

  /** The peer URLs of the other members. */
  Optional<List<String>> peers() throws IOException {
    return read(PEERS, Peers.class).map(Peers::urls);
  }

  void setPeers(List<String> urls) throws IOException {
    if (!peers().equals(Optional.of(urls))) {
      Records.write(directory.resolve(PEERS), new Peers(urls));
    }
  }

  /** Returns the damage that an earlier run found. Startup does not read the whole store, so it may miss it. */
  Optional<String> damage() throws IOException {
    return read(DAMAGE, Damage.class).map(Damage::cause);
  }

  synchronized void setDamage(String cause) throws IOException {
    if (damage().isEmpty()) {
      // Drop the message's remedy, which is for a manual repair.
      Records.write(directory.resolve(DAMAGE),
          new Damage(cause.split("; |: restore |\\. Remove ", 2)[0].replace('\n', ' ')));
    }
  }

  void clearDamage() throws IOException {
    if (Files.deleteIfExists(directory.resolve(DAMAGE))) {
      FileSync.sync(directory);
    }
  }

  /** Returns the latest replacement of this member. */
  Optional<Replacement> replacement() throws IOException {
    return read(REPLACEMENT, Replacement.class);
  }

  void setReplacement(Replacement replacement) throws IOException {
    Records.write(directory.resolve(REPLACEMENT), replacement);
  }

  private <T> Optional<T> read(String name, Class<T> type) throws IOException {
    var file = directory.resolve(name);
    return Files.exists(file) ? Records.decode(TextFile.bytes(file), type) : Optional.empty();
  }
}
