/**
 * The one process that runs beside the nodes, in the machine's network: it forwards loopback ports to the members,
 * and lets nodes reach registries. Each connection has virtual threads of its own; they share no state.
 *
 * <p>Must not know: the content of the connections that it relays.
 */
@NullMarked
package dev.keelson.localcluster.hub;

import org.jspecify.annotations.NullMarked;
