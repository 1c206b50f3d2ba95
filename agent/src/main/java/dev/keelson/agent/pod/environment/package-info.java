/**
 * Computes a container's environment variables, host name and DNS settings.
 *
 * <p>Start at {@link dev.keelson.agent.pod.environment.Environment} for variables.
 * {@link dev.keelson.agent.pod.environment.PodFields} and {@link dev.keelson.agent.pod.environment.ResourceFields}
 * implement the downward API, for volumes too. {@link dev.keelson.agent.pod.environment.ReferencedObjects} reads the
 * objects that pods refer to, and caches them; it is thread-safe. All code runs on the caller's thread.
 *
 * <p>Must not know: container runtimes, files of the node.
 */
@NullMarked
package dev.keelson.agent.pod.environment;

import org.jspecify.annotations.NullMarked;
