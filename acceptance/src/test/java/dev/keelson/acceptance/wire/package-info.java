/**
 * A plain gRPC client for one member, with the generated stubs, which hides nothing that a client library would.
 *
 * <p>Start at {@link dev.keelson.acceptance.wire.Wire}, or at {@link dev.keelson.acceptance.wire.WatchStream} for a
 * watch. Must not know: which server responds.
 */
@NullMarked
package dev.keelson.acceptance.wire;

import org.jspecify.annotations.NullMarked;
