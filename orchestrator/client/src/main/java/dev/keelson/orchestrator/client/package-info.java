/**
 * The client for the Kubernetes API, which controllers, scheduler and nodes use: over HTTPS or within the process.
 *
 * <p>Start at {@link dev.keelson.orchestrator.client.ApiClient}. Clients are thread-safe. The packages below build on
 * it: {@code https} sends requests over the network, {@code account} as a service account; {@code informer} caches
 * objects, {@code queue} has the work queue, {@code election} elects a leader, {@code event} records events,
 * {@code review} checks clients of the program itself, {@code apply} applies and prunes manifests.
 *
 * <p>Must not know: how the server works, the store.
 */
@NullMarked
package dev.keelson.orchestrator.client;

import org.jspecify.annotations.NullMarked;
