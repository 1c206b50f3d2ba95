/**
 * Lists, loads, removes and saves the images of a local cluster, or of the node on this machine. Agents import the
 * archives that are written into their directories. Changes hold the lock of a registry storage.
 * {@link dev.keelson.localcluster.images.ClusterImages} does the same for an installed cluster, through its API.
 * Everything runs on the command's thread.
 *
 * <p>Must not know: how nodes are started, and their container runtime.
 */
@NullMarked
package dev.keelson.localcluster.images;

import org.jspecify.annotations.NullMarked;
