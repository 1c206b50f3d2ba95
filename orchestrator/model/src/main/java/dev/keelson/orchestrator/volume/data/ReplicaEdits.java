package dev.keelson.orchestrator.volume.data;

import java.util.List;
import java.util.Optional;

/**
 * Limits how a node may change the record of a replicated volume. A node that could give itself a copy would get the
 * volume's data, and attract its pods with their secrets.
 */
public record ReplicaEdits(String node, Replicas before, Replicas after) {
  /** Returns what the node may not do; empty if the change is allowed. */
  public Optional<String> violation() {
    if (!before.involves(node)) {
      return Optional.of("change a volume of which it has no copy");
    }
    if (!others(before.copies()).equals(others(after.copies())) || !before.retired().containsAll(after.retired())
        || !others(before.retired()).equals(others(after.retired())) || !before.move().equals(after.move())
        || (after.copyOn(node).isPresent() && before.copyOn(node).isEmpty())) {
      return Optional.of("choose the nodes of the copies, or change the copy of another");
    }
    boolean isPrimary = before.primary().equals(node);
    boolean adopts = before.isCurrent(node) && before.copyOn(node).filter(Replica::exists).isEmpty();
    if ((!isPrimary && !before.size().equals(after.size()))
        || (!adopts && before.size().imageBytes() != after.size().imageBytes())) {
      return Optional.of("change the size");
    }
    if (before.copyOn(node).isEmpty()) {
      return before.roles().equals(after.roles()) ? Optional.empty()
          : Optional.of("change the roles with a retired copy");
    }
    boolean addsCurrent = !before.roles().current().containsAll(after.roles().current());
    boolean movesRole = !after.primary().equals(before.primary());
    if ((addsCurrent && !isPrimary) || (movesRole && !before.isRedundant())
        || (!before.isCurrent(node) && !after.roles().current().containsAll(before.roles().current()))
        || (after.roles().forced() && !before.roles().forced())) {
      return Optional.of("use a copy that is not current");
    }
    return Optional.empty();
  }

  private List<Replica> others(List<Replica> copies) {
    return copies.stream().filter(copy -> !copy.node().equals(node)).map(copy -> copy.withOutdatedSince("")).toList();
  }
}
