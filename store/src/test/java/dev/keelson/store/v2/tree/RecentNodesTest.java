package dev.keelson.store.v2.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.keelson.store.model.Bytes;
import dev.keelson.store.v2.TreePath;
import org.junit.jupiter.api.Test;

class RecentNodesTest {
  private static final TreePath PATH = TreePath.key("/a");

  private final RecentNodes recent = new RecentNodes();

  @Test
  void who_reads_an_older_state_does_not_see_a_newer_node() {
    recent.changed(PATH, row(5), 5);
    assertNull(recent.at(PATH, 4));
    assertEquals(row(5), recent.at(PATH, 5));
    assertEquals(row(5), recent.at(PATH, 9));
  }

  @Test
  void what_a_slow_reader_adds_is_not_believed_after_a_change() {
    recent.changed(PATH, row(5), 5);
    recent.changed(PATH, row(7), 7);
    recent.cache(PATH, row(5), 6);
    assertNull(recent.at(PATH, 6));
    assertNull(recent.at(PATH, 7));
    recent.cache(PATH, row(7), 8);
    assertEquals(row(7), recent.at(PATH, 7));
  }

  @Test
  void what_is_removed_is_forgotten_also_by_those_who_read_before() {
    recent.changed(PATH, row(5), 5);
    recent.removed(PATH, 6);
    recent.cache(PATH, row(5), 5);
    assertNull(recent.at(PATH, 6));
    recent.changed(PATH, row(7), 7);
    recent.invalidateAll(8);
    assertNull(recent.at(PATH, 8));
  }

  private static NodeRow row(long index) {
    return new NodeRow(false, Bytes.utf8("at " + index), 0, index, index);
  }
}
