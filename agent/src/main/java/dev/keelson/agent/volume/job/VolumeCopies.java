package dev.keelson.agent.volume.job;

import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.agent.volume.jail.WriteGuard;
import dev.keelson.base.TextFile;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.data.JobItem;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Manages the directories of volume copies. Each change of role is one durable rename, under the volume's job lock. */
record VolumeCopies(VolumeHomes homes, JobContext node) {
  /**
   * The directory that records moves away from this node, while the volume exists: a file VOLUME with the name of the
   * target node, and an empty file VOLUME.TRANSFER for each move.
   */
  private static final String MOVED = ".moved";

  Path path(TransferCopy spare) {
    return homes.directory().resolve(spare.role().directory).resolve(spare.fileName());
  }

  boolean has(TransferCopy spare) {
    return Files.isDirectory(path(spare));
  }

  boolean hasHome(String volume) {
    return Files.isDirectory(homes.home(volume));
  }

  List<String> volumes() throws IOException {
    return names("").stream().filter(name -> JobRules.isLabel(name) && hasHome(name)).toList();
  }

  List<TransferCopy> spares() throws IOException {
    var spares = new ArrayList<TransferCopy>();
    for (var role : TransferCopy.Role.values()) {
      names(role.directory).forEach(name -> TransferCopy.parse(name, role).ifPresent(spares::add));
    }
    return spares;
  }

  List<String> replaced() throws IOException {
    return names(VolumeHomes.SET_ASIDE).stream()
        .map(name -> homes.directory().resolve(VolumeHomes.SET_ASIDE, name).toString()).toList();
  }

  /** Returns the home, or else the copy of that volume that was sealed or set aside under this name. */
  Path adoptableCopy(String volume, String setAside) throws IOException {
    if (!setAside.isEmpty() && (!setAside.startsWith(volume + ".") || setAside.contains("/"))) {
      throw new IOException(setAside + " is not a copy of volume " + volume);
    }
    if (setAside.isEmpty()) {
      return homes.home(volume);
    }
    return TransferCopy.parse(setAside, TransferCopy.Role.HELD).filter(this::has).map(this::path)
        .orElse(homes.directory().resolve(VolumeHomes.SET_ASIDE, setAside));
  }

  /** Returns the node to which each volume was moved. A restored store may no longer know that. */
  Map<String, String> movedTo() throws IOException {
    var targets = new TreeMap<String, String>();
    for (var volume : names(MOVED).stream().filter(JobRules::isLabel).toList()) {
      targets.put(volume, TextFile.textIfExists(homes.directory().resolve(MOVED, volume)).strip());
    }
    return targets;
  }

  private List<String> names(String below) throws IOException {
    return OwnedFiles.entries(homes.directory().resolve(below)).stream()
        .map(entry -> String.valueOf(entry.getFileName())).toList();
  }

  /** Creates an empty partial copy in place of any incoming one, and returns the directory of its data. */
  Path createPartial(TransferCopy incoming, JobItem item) throws IOException, InterruptedException {
    delete(incoming);
    WriteGuard.requireSpace(homes.directory());
    var partial = path(incoming.withRole(TransferCopy.Role.PARTIAL));
    homes.createParent(partial);
    if (item.replicated()) {
      homes.createWithImage(partial, item.bytes());
    } else {
      homes.create(partial, item.bytes(), item.sized());
    }
    return homes.open(partial, item.sized());
  }

  /** Turns the partial copy into the incoming one. */
  void promotePartial(TransferCopy incoming) throws IOException {
    homes.rename(path(incoming.withRole(TransferCopy.Role.PARTIAL)), path(incoming));
  }

  /** Takes the home out of the reach of pods, or returns the pods that still use it. */
  List<Pod> seal(TransferCopy held) throws IOException, InterruptedException {
    try (var _ = homes.gate().block(held.volume())) {
      if (!hasHome(held.volume())) {
        return List.of();
      }
      var users = homes.gate().awaitUsers(held.volume(), node::activePods);
      if (users.isEmpty()) {
        homes.rename(homes.home(held.volume()), path(held));
      }
      return users;
    }
  }

  /** Makes a copy the one that pods use, unless that has happened. */
  void activate(TransferCopy spare, Path copy) throws IOException, InterruptedException {
    var home = homes.home(spare.volume());
    if (Files.isDirectory(copy) && !copy.equals(home)) {
      setHomeAside(spare.volume(), spare.transfer());
      homes.rename(copy, home);
    } else if (!hasHome(spare.volume())) {
      throw new IOException("the new copy " + copy + " is missing; use \"keelson volumes restore\"");
    }
    Files.deleteIfExists(homes.directory().resolve(MOVED, spare.volume()));
  }

  boolean hasMoved(String volume) throws IOException {
    return !moveRecords(volume).isEmpty();
  }

  void forgetMove(String volume) throws IOException {
    for (var moveRecord : moveRecords(volume)) {
      Files.deleteIfExists(homes.directory().resolve(MOVED, moveRecord));
    }
  }

  private List<String> moveRecords(String volume) throws IOException {
    return names(MOVED).stream().filter(name -> name.equals(volume) || name.startsWith(volume + ".")).toList();
  }

  void cleanUp(String volume, CleanupPlan plan) throws IOException, InterruptedException {
    // Held copies first: pods wait for them, and a deletion can take minutes.
    for (var spare : spares().reversed()) {
      if (spare.volume().equals(volume)) {
        switch (plan.actionFor(spare, hasHome(volume))) {
          case DELETE -> delete(spare);
          case PUT_BACK -> activate(spare, path(spare));
          case SET_ASIDE ->
              homes.setAside(path(spare), spare.fileName()
                  + (spare.role() == TransferCopy.Role.HELD ? "" : ".incoming"));
        }
      }
    }
    if (plan.wasMovedAway()) {
      recordMoveAway(volume, plan.last().orElseThrow());
    }
  }

  /**
   * Sets the home aside, and records the move. A restored store can show the same move again after the volume has come
   * back; that newer home gets another name than the data that the transfer replaced.
   */
  private void recordMoveAway(String volume, Transfer transfer) throws IOException, InterruptedException {
    var id = JobRules.isLabel(transfer.id()) ? transfer.id() : "left";
    var seen = homes.directory().resolve(MOVED, volume + "." + id);
    setHomeAside(volume, Files.exists(seen) ? id + ".later" : id);
    homes.createParent(seen); // only now, because the volume may have been moved off a full disk
    AtomicFile.writePublic(seen, "");
    AtomicFile.writePublic(seen.resolveSibling(volume), transfer.target() + "\n");
  }

  private void setHomeAside(String volume, String transfer) throws IOException, InterruptedException {
    try (var _ = homes.gate().block(volume)) {
      if (hasHome(volume)) {
        var users = homes.gate().awaitUsers(volume, node::activePods);
        if (!users.isEmpty()) {
          throw new IOException("pod " + users.getFirst().name() + " uses an old copy of " + volume + "; delete it");
        }
        homes.setAside(homes.home(volume), volume + "." + transfer);
      }
    }
  }

  /** Renames it first, so that a half-deleted copy is never taken for a complete one. */
  void delete(TransferCopy spare) throws IOException, InterruptedException {
    var partial = spare.withRole(TransferCopy.Role.PARTIAL);
    if (has(partial)) {
      homes.delete(path(partial));
    }
    if (has(spare)) {
      homes.rename(path(spare), path(partial));
      homes.delete(path(partial));
    }
  }
}
