/**
 * Validation of dynamic resource allocation: device classes, claims, their templates, and slices.
 *
 * <p>Start at {@link dev.keelson.orchestrator.rules.device.DeviceRules}. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: CEL, whose expressions the API server compiles, and who writes an object.
 */
@NullMarked
package dev.keelson.orchestrator.rules.device;

import org.jspecify.annotations.NullMarked;
