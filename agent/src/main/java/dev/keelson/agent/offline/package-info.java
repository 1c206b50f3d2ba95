/**
 * Starts a node's pods after a boot at which no API server is reachable.
 *
 * <p>Start at {@link dev.keelson.agent.offline.OfflineStart}. Its client copies what the agent reads from the API, and
 * one worker writes the copies to an encrypted file. After such a boot, the client answers reads from that file until
 * the node has registered. {@code SavedObjects} and {@code OfflineSwitch} guard their state with their monitors.
 *
 * <p>Must not know: the container runtime, and who uses the objects.
 */
@NullMarked
package dev.keelson.agent.offline;

import org.jspecify.annotations.NullMarked;
