/**
 * Writes the {@code status} of a pod in the API from the state of its life cycle.
 *
 * <p>Enter at {@link dev.keelson.agent.pod.status.PodStatuses}. Functions of values.
 *
 * <p>Must not know: the API's client, and what happens to a pod next, which {@link dev.keelson.agent.pod.PodMachine}
 * decides.
 */
@NullMarked
package dev.keelson.agent.pod.status;

import org.jspecify.annotations.NullMarked;
