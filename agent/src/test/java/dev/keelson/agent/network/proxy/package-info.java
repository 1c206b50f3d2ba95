/**
 * Services and what becomes of them, in rules and in packets.
 *
 * <p>{@link dev.keelson.agent.network.proxy.SampleCluster} writes down services as tests need them.
 */
@NullMarked
package dev.keelson.agent.network.proxy;

import org.jspecify.annotations.NullMarked;
