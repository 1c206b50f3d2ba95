/**
 * The storage drivers of a node: their registration, the calls to them, and what the Node and its CSINode say about
 * them.
 *
 * <p>Enter at {@link dev.keelson.agent.csi.CsiDrivers}. Its state is in memory, because drivers register again with a
 * new agent. One worker keeps the API up to date.
 *
 * <p>Must not know: pods, and when a volume is mounted.
 */
@NullMarked
package dev.keelson.agent.csi;

import org.jspecify.annotations.NullMarked;
