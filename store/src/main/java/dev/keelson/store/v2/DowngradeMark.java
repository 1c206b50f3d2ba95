package dev.keelson.store.v2;

import dev.keelson.store.model.Bytes;

/**
 * The node that exists while a downgrade is enabled, and keeps the data format from rising. It is in the v2 tree
 * because every release applies the tree's commands, and none shows this namespace to clients.
 */
public final class DowngradeMark {
  public static final TreePath PATH = new TreePath(Namespace.CLUSTER, Bytes.utf8("/downgrade"));

  private DowngradeMark() {}

  /** Refused if the mark is set. */
  public static TreeCommand set() {
    return new TreeCommand.Create(PATH, false, Bytes.EMPTY, TtlOptions.permanent(0));
  }

  /** Refused if the mark is not set. */
  public static TreeCommand clear() {
    return new TreeCommand.Delete(PATH, false, false, 0);
  }
}
