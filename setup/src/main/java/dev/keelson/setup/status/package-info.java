/**
 * {@code keelson status}, and the classes with which all commands find and query the servers of a cluster.
 *
 * <p>Start at {@link dev.keelson.setup.status.StatusCommand}. The command's thread owns all state, and each query runs
 * on a virtual thread. Must not know: the store, the local cluster.
 */
@NullMarked
package dev.keelson.setup.status;

import org.jspecify.annotations.NullMarked;
