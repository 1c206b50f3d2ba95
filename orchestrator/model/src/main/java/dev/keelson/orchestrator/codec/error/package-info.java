/**
 * Describes an invalid body with the messages of Go's JSON decoder.
 *
 * <p>Start at {@link dev.keelson.orchestrator.codec.error.Unreadable}. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: schemas, HTTP.
 */
@NullMarked
package dev.keelson.orchestrator.codec.error;

import org.jspecify.annotations.NullMarked;
