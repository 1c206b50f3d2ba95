package dev.keelson.store.v2;

import dev.keelson.store.model.Bytes;

/**
 * A replicated change of the v2 tree, named as in etcd's v2 store. Replicated inside {@code Command.Tree}.
 *
 * <p>Missing parent directories are created without a TTL.
 */
public sealed interface TreeCommand {
  /** PUT: creates a node, or replaces a file. With {@code ttl.refresh} the file must exist. */
  record Set(TreePath path, boolean dir, Bytes value, TtlOptions ttl) implements TreeCommand {}

  /** PUT with {@code prevExist=false}: creates a node that must not exist. */
  record Create(TreePath path, boolean dir, Bytes value, TtlOptions ttl) implements TreeCommand {}

  /** POST: creates a child of {@code path}, named by the new index in 20 digits. */
  record CreateInOrder(TreePath path, boolean dir, Bytes value, TtlOptions ttl) implements TreeCommand {}

  /** PUT with {@code prevExist=true}: new value and TTL for a file, new TTL for a directory. */
  record Update(TreePath path, Bytes value, TtlOptions ttl) implements TreeCommand {}

  /** PUT with {@code prevValue} or {@code prevIndex}. */
  record CompareAndSwap(TreePath path, Comparison comparison, Bytes value, TtlOptions ttl) implements TreeCommand {}

  /** DELETE. {@code recursive} implies {@code dir}. */
  record Delete(TreePath path, boolean dir, boolean recursive, long nowNanos) implements TreeCommand {}

  /** DELETE with {@code prevValue} or {@code prevIndex}. */
  record CompareAndDelete(TreePath path, Comparison comparison, long nowNanos) implements TreeCommand {}

  /**
   * The leader's sweep: removes what has expired by its clock, earliest first.
   *
   * @param nodesMax the most nodes to remove, so that later entries are not delayed; the reply shows whether more are
   *     due
   */
  record Sync(long cutoffNanos, int nodesMax) implements TreeCommand {}
}
