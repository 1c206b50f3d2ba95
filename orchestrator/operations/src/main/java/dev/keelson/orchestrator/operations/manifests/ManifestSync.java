package dev.keelson.orchestrator.operations.manifests;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.apply.Location;
import dev.keelson.orchestrator.client.apply.ObjectId;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.operations.manifests.FileState.Phase;
import dev.keelson.orchestrator.operations.manifests.ManifestFile.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Applies one version of a file. In each pass, the worker "manifests" calls {@link #claim}, then {@link #apply}. */
final class ManifestSync {
  private final String path;
  private final ManifestFile file;
  /** The result of {@link #competingWrites} for each object at the time when it was applied. */
  private final Map<ObjectId, List<String>> applied = new HashMap<>();

  private final Map<ObjectId, Located> located = new LinkedHashMap<>();
  private final List<ObjectId> unlocated = new ArrayList<>();
  private final List<ObjectId> skippedOptional = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();
  private final List<String> conflicts = new ArrayList<>();
  private boolean isRecorded;
  /** Whether objects were applied since the inventory's counter was last raised. */
  private boolean hasUnannouncedWrites;

  private record Located(Entry entry, Location location) {}

  ManifestSync(String path, ManifestFile file) {
    this.path = path;
    this.file = file;
  }

  boolean isBroken() {
    return file.error().isPresent();
  }

  /** Whether a later pass may have another result, although no file and no inventory has changed. */
  boolean isUnfinished() {
    return !failures.isEmpty() || !conflicts.isEmpty() || !skippedOptional.isEmpty();
  }

  /** Whether the file may be meant to have an object that its inventory cannot list. */
  boolean mentions(ObjectId id) {
    return file.mentions(id) || (isRecorded ? unlocated.stream() : file.entries().stream().map(Entry::id))
        .anyMatch(other -> other.kind().equals(id.kind()) && other.name().equals(id.name()));
  }

  /** Records the file's objects in its inventory. */
  void claim(Pass pass) {
    List.of(unlocated, skippedOptional, failures, conflicts).forEach(List::clear);
    located.clear();
    isRecorded = false;
    if (isBroken()) {
      return;
    }
    file.entries().forEach(entry -> locate(pass, entry));
    // Objects disappear with their CRD.
    applied.keySet().retainAll(located.keySet());
    var copy = pass.copies().own(path);
    var objects = held(copy);
    located.forEach((id, each) -> objects.put(id, each.entry().digest()));
    pass.copies().write(copy.with(file.stamp().modified().toMillis(), objects));
    isRecorded = true;
  }

  /** Returns the copy's objects with every digest replaced by {@link FileInventory#HELD}. */
  static Map<ObjectId, String> held(FileInventory copy) {
    var objects = new HashMap<>(copy.objects());
    objects.replaceAll((_, value) -> FileInventory.isDigest(value) ? FileInventory.HELD : value);
    return objects;
  }

  private void locate(Pass pass, Entry entry) {
    try {
      var location = pass.kinds().locate(entry.apiVersion(), entry.id());
      if (location.isPresent()) {
        var earlier = located.put(location.get().id(), new Located(entry, location.get()));
        if (earlier != null && !earlier.entry().digest().equals(entry.digest())) {
          conflicts.add(entry.id() + " is in the file twice, with different content; the last one applies");
        }
        return;
      }
      if (entry.isOptional()) {
        skippedOptional.add(entry.id());
        return;
      }
      failures.add(entry.id() + ": the cluster does not serve this kind in " + entry.apiVersion()
          + "; correct the kind or the apiVersion, or install its CRD");
    } catch (RuntimeException failed) {
      failures.add(Failures.describe(entry.id(), failed));
    }
    unlocated.add(entry.id());
  }

  /** Applies the objects that are not yet applied, or that another server may have overwritten or deleted since. */
  FileState apply(Pass pass) throws IOException {
    if (file.error().isPresent()) {
      return new FileState(path, Phase.FAILED, file.error().get());
    }
    var copy = pass.copies().own(path);
    pass.copies().differing(copy).ifPresent(other -> conflicts.add("the file differs between "
        + copy.holder().server() + " and " + other.holder().server() + "; where they disagree, the newer one on "
        + (FileInventory.PRECEDENCE.compare(copy, other) > 0 ? copy : other).holder().server() + " applies"));
    var end = pass.clock().instant().plus(Limits.FILE_TIME_SLICE);
    List<ObjectNode> objects = List.of();
    for (var each : located.values()) {
      var id = each.location().id();
      var rivals = competingWrites(pass, copy, id);
      if (rivals.isEmpty()) {
        applied.remove(id);
      } else if (!rivals.get().equals(applied.get(id))) {
        objects = objects.isEmpty() ? file.objects() : objects;
        if (apply(pass, each.location(), objects.get(each.entry().index()))) {
          applied.put(id, rivals.get());
        } else if (pass.clock().instant().isAfter(end)) {
          break;
        }
      }
    }
    if (hasUnannouncedWrites) {
      pass.copies().write(copy.appliedOnceMore());
      hasUnannouncedWrites = false;
    }
    return state();
  }

  private boolean apply(Pass pass, Location location, ObjectNode object) {
    try {
      var existing = pass.applier().find(location);
      if (existing.filter(Metadata::isDeleting).isPresent()) {
        failures.add(location.id() + " is being deleted; it is created again afterwards");
        return false;
      }
      pass.applier().apply(location, object, existing);
      hasUnannouncedWrites = true;
      return true;
    } catch (RuntimeException failed) {
      failures.add(Failures.describe(location.id(), failed));
      return false;
    }
  }

  /**
   * Describes the other copies whose servers may be overwriting or deleting the object, because they have not seen this
   * copy yet. The description changes when they have finished. Empty if the copies disagree, and another is
   * the newest.
   */
  private Optional<List<String>> competingWrites(Pass pass, FileInventory copy, ObjectId id) {
    var others = pass.copies().others(copy, id).stream()
        .filter(other -> !other.digestOrState(id).equals(FileInventory.HELD)).toList();
    var rivals = others.stream().filter(other -> !other.digestOrState(id).equals(copy.digestOrState(id))).toList();
    var newest = others.stream().filter(other -> other.keeps(id)).max(FileInventory.PRECEDENCE)
        .filter(other -> FileInventory.PRECEDENCE.compare(other, copy) > 0);
    if (newest.isPresent() && rivals.stream().anyMatch(other -> other.keeps(id))) {
      if (rivals.contains(newest.get()) && !newest.get().path().equals(path)) {
        conflicts.add(id + " is not applied, because the newer file " + newest.get() + " has it with other content");
      }
      return Optional.empty();
    }
    return Optional.of(
        rivals.stream().map(other -> other.name() + " " + (other.keeps(id) ? other.applies() : FileInventory.PRUNING))
        .toList());
  }

  private FileState state() {
    if (!failures.isEmpty()) {
      return new FileState(path, Phase.FAILED, summarize(failures));
    }
    if (!conflicts.isEmpty()) {
      return new FileState(path, Phase.CONFLICT, summarize(conflicts));
    }
    return new FileState(path, Phase.APPLIED, "applied " + located.size()
        + (located.size() == 1 ? " object" : " objects")
        + (skippedOptional.isEmpty() ? "" : "; left out, because their kinds are not served: "
            + FileEvents.names(skippedOptional)));
  }

  static String summarize(List<String> problems) {
    return problems.getFirst() + (problems.size() > 1 ? " (and " + (problems.size() - 1) + " more)" : "");
  }
}
