/**
 * The objects that exist in every new cluster: namespaces, priority classes, the service {@code kubernetes} and its
 * endpoints, and what pods need in every namespace.
 *
 * <p>Start at {@link dev.keelson.orchestrator.bootstrap.InitialObjects}. Every function may be called repeatedly and by
 * all servers; each runs on its caller's thread, and only waits for the store. The state is in the store, behind
 * {@link dev.keelson.orchestrator.bootstrap.ClusterObjects} and
 * {@link dev.keelson.orchestrator.bootstrap.ServerRegistry}.
 *
 * <p>Must not know: HTTP, how objects are stored, roles.
 */
@NullMarked
package dev.keelson.orchestrator.bootstrap;

import org.jspecify.annotations.NullMarked;
