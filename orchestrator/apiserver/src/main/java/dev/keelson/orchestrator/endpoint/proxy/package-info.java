/**
 * Requests that the API server forwards: {@code exec}, {@code attach}, {@code port-forward} and {@code log} to nodes,
 * {@code proxy} to nodes, pods and services.
 *
 * <p>Start at {@link dev.keelson.orchestrator.endpoint.proxy.NodeEndpoints} and
 * {@link dev.keelson.orchestrator.endpoint.proxy.ProxyEndpoints}. The classes are stateless and run on the request's
 * thread.
 *
 * <p>Must not know: permissions, how objects are encoded.
 */
@NullMarked
package dev.keelson.orchestrator.endpoint.proxy;

import org.jspecify.annotations.NullMarked;
