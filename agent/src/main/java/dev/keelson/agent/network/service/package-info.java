/**
 * Caches Services together with their endpoint slices, for the proxy and DNS.
 *
 * <p>Start at {@link dev.keelson.agent.network.service.ServiceCache}. It owns two informers, whose threads call
 * the listeners.
 *
 * <p>Must not know: how they are used.
 */
@NullMarked
package dev.keelson.agent.network.service;

import org.jspecify.annotations.NullMarked;
