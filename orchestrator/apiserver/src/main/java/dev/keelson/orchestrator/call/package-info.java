/**
 * A request on its way through the server, and the format of its response.
 *
 * <p>Start at {@link dev.keelson.orchestrator.call.ApiCall}. A call is owned by the virtual thread that serves it.
 *
 * <p>Must not know: the meaning of resources, storage.
 */
@NullMarked
package dev.keelson.orchestrator.call;

import org.jspecify.annotations.NullMarked;
