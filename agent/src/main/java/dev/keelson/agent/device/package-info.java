/**
 * The node's part of dynamic resource allocation (DRA): calls drivers to prepare the claims of pods, and finds the CDI
 * devices of each container.
 *
 * <p>Start at {@link dev.keelson.agent.device.DraClaims} and {@link dev.keelson.agent.device.DraDrivers}. Both are
 * thread-safe and run on the caller's thread, except for background cleanups; the record of a claim changes only under
 * that claim's lock.
 *
 * <p>Must not know: the container runtime, and the life cycle of pods.
 */
@NullMarked
package dev.keelson.agent.device;

import org.jspecify.annotations.NullMarked;
