/**
 * The in-place resize of a pod. A size is <em>desired</em> in the spec, <em>allocated</em> when the node has admitted
 * it, and <em>actuated</em> when the cgroups have it.
 *
 * <p>Start at {@link dev.keelson.agent.pod.resize.PodResize}, which has the state of one pod and is owned by the worker
 * "pod lifecycle". The other classes are immutable.
 *
 * <p>Must not know: clocks, threads, the API's client, cgroups, which runtime there is.
 */
@NullMarked
package dev.keelson.agent.pod.resize;

import org.jspecify.annotations.NullMarked;
