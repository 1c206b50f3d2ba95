/**
 * The Common Expression Language (CEL), in which users write rules for objects and selectors for devices.
 *
 * <p>Start at {@link dev.keelson.orchestrator.cel.CelEnvironment}. Expressions are immutable and are evaluated on the
 * caller's thread. The library is loaded when the first expression is compiled.
 *
 * <p>Must not know: kinds, requests, storage.
 */
@NullMarked
package dev.keelson.orchestrator.cel;

import org.jspecify.annotations.NullMarked;
