/**
 * {@code keelson status}, and how commands find the servers of a cluster and query them.
 *
 * <p>No shared state; each server is queried on a virtual thread. Must not know: the store, the local cluster.
 */
@NullMarked
package dev.keelson.setup.status;

import org.jspecify.annotations.NullMarked;
