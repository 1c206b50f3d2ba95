/**
 * Protects volumes, claims and VolumeAttributesClasses from deletion while they are used, creates the claims of
 * ephemeral volumes, and passes claims that have to grow to their drivers.
 *
 * <p>Start at the controllers; they run on the workers of their control loops, and have no state.
 *
 * <p>Must not know: what volumes consist of.
 */
@NullMarked
package dev.keelson.orchestrator.controller.volume;

import org.jspecify.annotations.NullMarked;
