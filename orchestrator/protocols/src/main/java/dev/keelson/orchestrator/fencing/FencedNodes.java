package dev.keelson.orchestrator.fencing;

import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Taint;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Reads and writes what a Node shows while its lease is revoked: a taint, and the volumes that may be detached. */
public final class FencedNodes {
  private static final String VOLUMES = "keelson.dev/fenced-volumes";

  private FencedNodes() {}

  public static Taint taint() {
    return Taint.empty().setKey(Fencing.TAINT).setEffect(TaintEffect.NO_SCHEDULE);
  }

  public static boolean isFenced(Node node) {
    return node.spec().taints().stream().anyMatch(FencedNodes::isOwn);
  }

  /** The names of the PersistentVolumes that only stopped pods were using. */
  public static Set<String> volumes(Node node) {
    var names = node.metadata().annotations().getOrZero(VOLUMES);
    return names.isEmpty() || !isFenced(node) ? Set.of() : Set.copyOf(List.of(names.split(",", -1)));
  }

  public static Node fenced(Node node, Set<String> volumes, Instant now) {
    var fenced = node.copy();
    if (!isFenced(node)) {
      fenced.editSpec().editTaints().add(taint().setTimeAdded(now));
    }
    fenced.editMetadata().editAnnotations().put(VOLUMES, String.join(",", new TreeSet<>(volumes)));
    return fenced;
  }

  public static Node unfenced(Node node) {
    var unfenced = node.copy();
    unfenced.editSpec().editTaints().removeIf(FencedNodes::isOwn);
    unfenced.editMetadata().editAnnotations().remove(VOLUMES);
    return unfenced;
  }

  private static boolean isOwn(Taint taint) {
    return taint.key().equals(Fencing.TAINT);
  }
}
