package dev.keelson.orchestrator.operations.manifests;

import dev.keelson.orchestrator.client.apply.Inventories;
import dev.keelson.orchestrator.client.apply.ObjectId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The inventories of all servers, during one pass. A server writes what it is about to do, and then reads what the
 * others have written. So of two servers that act on an object at the same time, at least one sees the other. Only the
 * worker "manifests" uses it.
 */
final class FileInventories {
  private final Inventories inventories;
  private final FileInventory.Holder self;
  private final Supplier<Set<String>> members;
  private final Map<String, FileInventory> own = new HashMap<>();
  private final Map<String, FileInventory> live = new TreeMap<>();
  private List<FileInventory> orphans = List.of();

  FileInventories(Inventories inventories, FileInventory.Holder self, Supplier<Set<String>> members) {
    this.inventories = inventories;
    this.self = self;
    this.members = members;
    read();
  }

  void read() {
    var all = inventories.list().stream().map(FileInventory::of).toList();
    // Read the members after the inventories, so that the set includes the writer of each inventory.
    var current = members.get();
    own.clear();
    live.clear();
    for (var copy : all) {
      if (copy.name().equals(FileInventory.empty(self, copy.path()).name())) {
        own.put(copy.path(), copy);
        live.put(copy.name(), copy);
      } else if (current.contains(copy.holder().member()) && !copy.holder().member().equals(self.member())) {
        live.put(copy.name(), copy);
      }
    }
    orphans = all.stream().filter(copy -> !live.containsKey(copy.name())).toList();
  }

  Set<String> ownPaths() {
    return Set.copyOf(own.keySet());
  }

  /** Returns this server's copy of a file, or an empty copy if there is none. */
  FileInventory own(String path) {
    var copy = own.get(path);
    return copy == null ? FileInventory.empty(self, path) : copy;
  }

  /** Stores one of this server's copies if it has changed. One without objects is deleted. */
  void write(FileInventory copy) {
    if (copy.objects().isEmpty()) {
      if (own.containsKey(copy.path())) {
        inventories.delete(copy.name());
        own.remove(copy.path());
        live.remove(copy.name());
      }
    } else if (!copy.equals(own.get(copy.path()))) {
      inventories.write(copy.inventory());
      own.put(copy.path(), copy);
      live.put(copy.name(), copy);
    }
  }

  /** The other copies of current members that list the object, in a fixed order. */
  List<FileInventory> others(FileInventory copy, ObjectId id) {
    return live.values().stream().filter(other -> !other.name().equals(copy.name()) && other.objects().containsKey(id))
        .toList();
  }

  /** Returns the newest copy with the same path but different objects. Ignores removed and skipped files. */
  Optional<FileInventory> differing(FileInventory copy) {
    return live.values().stream().filter(other -> other.path().equals(copy.path()))
        .filter(other -> !other.desired().isEmpty() && !other.desired().equals(copy.desired()))
        .max(FileInventory.PRECEDENCE);
  }

  /**
   * Returns the copies of servers that were removed, reinstalled or restored. No user deleted these files, so their
   * objects are never pruned. Copies that a current file has replaced are deleted and not returned.
   */
  List<FileInventory> sweepOrphans() {
    var replaced = orphans.stream().filter(this::isReplaced).toList();
    replaced.forEach(orphan -> inventories.delete(orphan.name()));
    orphans = orphans.stream().filter(orphan -> !replaced.contains(orphan)).toList();
    return orphans;
  }

  private boolean isReplaced(FileInventory orphan) {
    return live.values().stream().anyMatch(copy -> copy.path().equals(orphan.path()))
        || orphan.objects().keySet().stream().noneMatch(id -> others(orphan, id).isEmpty());
  }
}
