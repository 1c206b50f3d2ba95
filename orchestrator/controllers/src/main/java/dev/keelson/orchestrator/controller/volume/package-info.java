/**
 * Protects volumes, claims and VolumeAttributesClasses from deletion while they are used, and creates the claims of
 * ephemeral volumes.
 *
 * <p>Enter at the controllers; they have no state.
 *
 * <p>Must not know: what volumes consist of.
 */
@NullMarked
package dev.keelson.orchestrator.controller.volume;

import org.jspecify.annotations.NullMarked;
