/**
 * A client for the Container Runtime Interface (CRI), over a unix socket.
 *
 * <p>Enter at {@link dev.keelson.agent.runtime.cri.Cri}. The runtime has the state; this package only has the
 * connection. Calls block, so callers are virtual threads; any number of them.
 *
 * <p>Must not know: pods as the API has them, and which runtime it is.
 */
@NullMarked
package dev.keelson.agent.runtime.cri;

import org.jspecify.annotations.NullMarked;
