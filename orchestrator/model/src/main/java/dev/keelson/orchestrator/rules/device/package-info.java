/**
 * Validation of dynamic resource allocation: device classes, claims, their templates, and slices.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.rules.device.DeviceRules}. No state.
 *
 * <p>Must not know: CEL, whose expressions the API server compiles, and who writes an object.
 */
@NullMarked
package dev.keelson.orchestrator.rules.device;

import org.jspecify.annotations.NullMarked;
