/**
 * IP networks as parsed values, and the pod networks of the nodes. Rules and routes are written from these, never from
 * the text of an object.
 *
 * <p>Start at {@link dev.keelson.agent.network.address.Network} or
 * {@link dev.keelson.agent.network.address.PodRanges}. All values are immutable, and any thread may use them.
 *
 * <p>Must not know: services, pods, the kernel.
 */
@NullMarked
package dev.keelson.agent.network.address;

import org.jspecify.annotations.NullMarked;
