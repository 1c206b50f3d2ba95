/**
 * Services together with their endpoint slices, for the proxy and DNS.
 *
 * <p>Enter at {@link dev.keelson.agent.network.service.ServiceBook}. It owns two informers.
 *
 * <p>Must not know: how they are used.
 */
@NullMarked
package dev.keelson.agent.network.service;

import org.jspecify.annotations.NullMarked;
