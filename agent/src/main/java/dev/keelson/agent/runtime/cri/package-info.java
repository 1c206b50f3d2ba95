/**
 * A client for the Container Runtime Interface (CRI), over a unix socket.
 *
 * <p>Start at {@link dev.keelson.agent.runtime.cri.Cri}. The runtime has the state; this package only has the
 * connection. Calls block, and any number of threads may make them at once.
 *
 * <p>Must not know: the API's pod objects, and which runtime it is.
 */
@NullMarked
package dev.keelson.agent.runtime.cri;

import org.jspecify.annotations.NullMarked;
