package dev.keelson.store.v2;

import dev.keelson.store.model.Bytes;
import java.util.List;
import java.util.Optional;

/**
 * A node as events show it.
 *
 * @param path the node's path; the root of {@code /v2/keys} shows no key, and its indexes are 0
 * @param value a file's value, which can be any bytes; absent where etcd omits it, as in the node of a delete
 * @param nodes the children, sorted by their bytes; only a get of a directory has them
 */
public record TreeNode(
    TreePath path,
    boolean dir,
    Optional<Bytes> value,
    Lifetime lifetime,
    List<TreeNode> nodes,
    long modifiedIndex,
    long createdIndex) {
  public TreeNode {
    nodes = List.copyOf(nodes);
  }
}
