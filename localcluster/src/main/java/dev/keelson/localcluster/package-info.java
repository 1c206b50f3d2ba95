/**
 * A cluster of nodes on one machine. This package finds it for other commands; {@code plan} decides what {@code up} and
 * {@code down} do, and {@code machine} does it. All state is in the cluster's directory and in the kernel. Start at
 * {@link dev.keelson.localcluster.LocalCluster}, which is immutable.
 *
 * <p>Must not know: how servers and agents work inside.
 */
@NullMarked
package dev.keelson.localcluster;

import org.jspecify.annotations.NullMarked;
