/**
 * Tests of parsed networks and of the ownership of pod networks.
 *
 * <p>Must not know: the kernel.
 */
@NullMarked
package dev.keelson.agent.network.address;

import org.jspecify.annotations.NullMarked;
