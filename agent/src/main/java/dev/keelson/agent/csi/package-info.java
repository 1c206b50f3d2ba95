/**
 * Registers the CSI drivers of a node, calls them, and records them in the Node and its CSINode.
 *
 * <p>Start at {@link dev.keelson.agent.csi.CsiDrivers}. Its state is in memory, because drivers register again
 * with a new agent. Calls to drivers run on the caller's thread; the worker "CSI node reporter" updates the API.
 *
 * <p>Must not know: pods, and when a volume is mounted.
 */
@NullMarked
package dev.keelson.agent.csi;

import org.jspecify.annotations.NullMarked;
