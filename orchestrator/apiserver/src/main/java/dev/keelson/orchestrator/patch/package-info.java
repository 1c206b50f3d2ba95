/**
 * The patch formats: JSON patch (RFC 6902), JSON merge patch (RFC 7386), strategic merge patch.
 *
 * <p>Start at {@link dev.keelson.orchestrator.patch.JsonPatch}, {@link dev.keelson.orchestrator.patch.MergePatch} and
 * {@link dev.keelson.orchestrator.patch.StrategicMergePatch}. Each is a function from an object and a patch to a new
 * object, which shares nothing with them. They are stateless, and run on the request's thread.
 *
 * <p>Must not know: a kind by name, HTTP, storage; field managers, which are in {@link dev.keelson.orchestrator.apply}.
 */
@NullMarked
package dev.keelson.orchestrator.patch;

import org.jspecify.annotations.NullMarked;
