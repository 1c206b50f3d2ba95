package dev.keelson.api.etcd.watch;

import java.util.HashMap;
import java.util.Map;

/** The watch ids of one stream, and which of its watchers accept fragments. Owned by the hub's loop. */
final class WatchIds {
  private final Map<Long, Boolean> fragmentById = new HashMap<>();
  private long next;

  /** Returns the next automatic ID that is not in use. */
  long nextFree() {
    while (fragmentById.containsKey(next)) {
      next++;
    }
    return next++;
  }

  boolean isInUse(long id) {
    return fragmentById.containsKey(id);
  }

  void add(long id, boolean fragment) {
    fragmentById.put(id, fragment);
  }

  void release(long id) {
    fragmentById.remove(id);
  }

  boolean acceptsFragments(long id) {
    return fragmentById.getOrDefault(id, false);
  }
}
