package dev.keelson.orchestrator.volume.data;

import java.util.List;
import java.util.Map;

/**
 * The data that a node holds. Agents of 0.2.0 report neither {@code copies} nor {@code movedTo}.
 *
 * @param used the bytes in each volume that is present, or -1 if it is not measured yet
 * @param setAside the paths of data that restores have replaced
 * @param movedTo for each volume that a move has deleted from this node, the node that got it
 * @param adoptsAndChecks false for agents of 0.2.0, which know neither {@link Transfer.Adopt} nor checks
 */
public record Inventory(Map<String, Long> used, List<String> setAside, List<NodeCopy> copies,
    Map<String, String> movedTo, boolean adoptsAndChecks) {
  public Inventory(Map<String, Long> used, List<String> setAside, List<NodeCopy> copies, Map<String, String> movedTo) {
    this(used, setAside, copies, movedTo, true);
  }
}
