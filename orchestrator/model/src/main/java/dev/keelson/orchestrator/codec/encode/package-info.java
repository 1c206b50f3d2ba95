/**
 * Writes objects as JSON and as protobuf.
 *
 * <p>Start at {@link dev.keelson.orchestrator.codec.encode.JsonText} and
 * {@link dev.keelson.orchestrator.codec.encode.Protobuf}. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: HTTP, what a kind means.
 */
@NullMarked
package dev.keelson.orchestrator.codec.encode;

import org.jspecify.annotations.NullMarked;
