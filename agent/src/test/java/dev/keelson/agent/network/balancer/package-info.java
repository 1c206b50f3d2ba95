/** Addresses that move between machines, with packets. */
@NullMarked
package dev.keelson.agent.network.balancer;

import org.jspecify.annotations.NullMarked;
