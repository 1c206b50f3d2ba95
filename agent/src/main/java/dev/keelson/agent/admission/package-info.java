/**
 * Decides whether a node admits a pod that was assigned to it, and which pods are preempted for a critical pod.
 *
 * <p>Start at {@link dev.keelson.agent.admission.AdmissionChecks}. All classes are stateless.
 *
 * <p>Must not know: the API's client, eviction, how containers are stopped.
 */
@NullMarked
package dev.keelson.agent.admission;

import org.jspecify.annotations.NullMarked;
