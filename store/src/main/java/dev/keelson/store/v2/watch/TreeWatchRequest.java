package dev.keelson.store.v2.watch;

import dev.keelson.store.v2.TreePath;

/**
 * The parameters of a v2 watch.
 *
 * @param recursive whether it includes the node's descendants
 * @param stream whether it receives every event instead of only the first
 * @param waitIndex the first index of interest, unsigned; 0 means the next one
 */
public record TreeWatchRequest(TreePath path, boolean recursive, boolean stream, long waitIndex) {}
