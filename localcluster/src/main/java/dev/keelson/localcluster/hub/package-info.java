/**
 * The one process that runs beside the nodes, in the machine's network: it forwards loopback ports to the members, and
 * lets nodes reach registries. Start at {@link dev.keelson.localcluster.hub.HubMain}. Each connection has its own
 * virtual threads.
 *
 * <p>Must not know: the content of the connections that it relays.
 */
@NullMarked
package dev.keelson.localcluster.hub;

import org.jspecify.annotations.NullMarked;
