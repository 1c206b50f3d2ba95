package dev.keelson.orchestrator.operations.manifests;

import dev.keelson.orchestrator.client.apply.Applier.Pruned;
import dev.keelson.orchestrator.client.apply.ObjectId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Removes from an inventory the objects that its file no longer has. The last copy to give up an object deletes it.
 *
 * @param mentionedBy finds a file that may be meant to have the object, but has an error
 */
record Pruning(Pass pass, Function<ObjectId, Optional<String>> mentionedBy) {
  /** Returns why objects remain in the inventory. */
  List<String> run(String path) {
    var problems = new ArrayList<String>();
    var copy = pass.copies().own(path);
    var objects = new HashMap<>(copy.objects());
    var dropped = new ArrayList<ObjectId>();
    for (var id : copy.objects().keySet().stream().filter(each -> !FileInventory.isDigest(copy.digestOrState(each)))
        .sorted(Comparator.comparingInt(ObjectId::stage).reversed().thenComparing(ObjectId::toString)).toList()) {
      mentionedBy.apply(id).ifPresentOrElse(
          other -> problems.add(id + " is not pruned yet, because it may have moved to " + other + ", which fails"),
          () -> dropped.add(id));
    }
    if (dropped.isEmpty()) {
      return problems;
    }
    dropped.forEach(id -> objects.put(id, FileInventory.PRUNING));
    pass.copies().write(copy.with(copy.modified(), objects));
    pass.copies().read();
    var outcomes = new EnumMap<Pruned, List<ObjectId>>(Pruned.class);
    var elsewhere = new ArrayList<FileInventory>();
    for (var id : dropped) {
      var keepers = pass.copies().others(copy, id).stream().filter(other -> other.keeps(id)).toList();
      keepers.stream().filter(other -> other.path().equals(path) && FileInventory.isDigest(other.digestOrState(id)))
          .forEach(elsewhere::add);
      try {
        if (keepers.isEmpty()) {
          outcomes.computeIfAbsent(pass.applier().prune(pass.kinds(), id), _ -> new ArrayList<>()).add(id);
        }
        objects.remove(id);
      } catch (RuntimeException failed) {
        problems.add("cannot prune " + Failures.describe(id, failed));
      }
    }
    pass.events().reportPruning(path, outcomes, elsewhere.stream().map(other -> other.holder().server()).distinct()
        .toList());
    pass.copies().write(copy.with(copy.modified(), objects));
    return problems;
  }
}
