package dev.keelson.agent.volume.backup;

import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.base.Sha256;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.orchestrator.volume.data.CheckResult;
import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out which snapshots of a repository can be restored, and repairs what restic can. A repair only makes the index
 * forget data that is gone or corrupt. The next backup then stores it again if the volume still has it, which also
 * heals earlier snapshots.
 */
record RepositoryCheck(Restic restic, Consumer<String> progress) {
  private static final Logger LOG = LoggerFactory.getLogger(RepositoryCheck.class);
  static final String REMEDY = "; the next backup repairs what it can";

  /** {@code usable} is true if a new snapshot would be intact. */
  record Result(CheckResult verdict, boolean usable) {}

  /** @param present those of the snapshots to check that have a file in the repository */
  Result execute(List<String> present, String read, boolean repair) throws IOException, InterruptedException {
    var found = restic.check(read, progress);
    if (found.isEmpty()) {
      return new Result(new CheckResult(present, "", "", false), true);
    }
    var damage = damage(restic, found.get().first());
    var remedy = REMEDY;
    var left = found;
    if (repair) {
      try {
        left = repair(found.get(), read);
        remedy = "; repair it with restic 0.17 or later, or install that on the node";
      } catch (IOException failed) {
        remedy = ", and its repair failed: " + failed.getMessage();
      }
    }
    if (left.isPresent() && !left.get().concernOnlySnapshots()) {
      return new Result(new CheckResult(List.of(), damage + remedy, left.get().subsetToReread(), false), false);
    }
    var intact = new ArrayList<String>();
    for (var id : restic.existing(present).orElse(List.of())) { // the repair may have set some aside
      if (left.isEmpty() || restic.isIntact(id)) {
        intact.add(id);
      }
    }
    return new Result(new CheckResult(intact, damage, "", false), true);
  }

  static String damage(Restic restic, String error) {
    return restic.location() + " is damaged (" + error + ")";
  }

  /** Returns the errors that remain. */
  private Optional<CheckErrors> repair(CheckErrors errors, String read) throws IOException, InterruptedException {
    progress.accept("repairing");
    if (restic.directory().isPresent()) {
      // restic can neither forget such a snapshot nor prune beside it.
      for (var snapshot : OwnedFiles.entries(restic.directory().get().resolve("snapshots"))) {
        var _ = quarantineIfCorrupt(snapshot);
      }
    }
    restic.rebuildIndex();
    boolean searches = errors.hasCorruption() && (restic.directory().isPresent() || restic.hasRepairCommand());
    var left = restic.check(searches ? RepositoryOptions.ALL_DATA : read, progress);
    var packs = left.map(CheckErrors::corruptPacks).orElse(List.of());
    if (packs.isEmpty() || !remove(packs)) {
      return left;
    }
    restic.rebuildIndex();
    return restic.check("", progress);
  }

  /** Returns whether all are gone. Newer versions of restic first save the intact parts of each file. */
  private boolean remove(List<String> packs) throws IOException, InterruptedException {
    if (restic.hasRepairCommand() && restic.repairPacks(packs)) {
      return true;
    }
    var directory = restic.directory();
    boolean all = directory.isPresent();
    for (var id : packs) {
      all = all && quarantineIfCorrupt(directory.orElseThrow().resolve("data", id.substring(0, 2), id));
    }
    return all;
  }

  /** Moves the file to {@code corrupt/} if its SHA-256 differs from its name. Hashing again rules out a read error. */
  private boolean quarantineIfCorrupt(Path file) throws IOException {
    var name = String.valueOf(file.getFileName());
    if (!name.matches("[0-9a-f]{64}") || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return false;
    }
    var digest = Sha256.newDigest();
    try (var in = new DigestInputStream(Files.newInputStream(file), digest)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    if (Sha256.hex(digest).equals(name)) {
      return false;
    }
    var aside = Files.createDirectories(restic.directory().orElseThrow().resolve("corrupt")).resolve(name);
    AtomicFile.commit(file, aside);
    LOG.warn("Moved the corrupt file {} to {}", file, aside);
    return true;
  }
}
