/**
 * Hollow nodes: nodes whose containers are simulated, thousands of them in one process, for scale tests and
 * experiments.
 *
 * <p>Start at {@link dev.keelson.agent.hollow.HollowCluster}. One watch receives the pods of all nodes. The
 * {@link dev.keelson.agent.hollow.Fleet} has the nodes with their addresses and images, and runs on one thread, the pod
 * loop of its {@link dev.keelson.agent.pod.lifecycle.PodLifecycle}.
 *
 * <p>{@link dev.keelson.agent.hollow.Latency} defines how long operations take, and
 * {@link dev.keelson.agent.hollow.PredictedExit} what a container does, according to its command.
 *
 * <p>Must not know: the rules of a pod's life cycle, which are in {@link dev.keelson.agent.pod}.
 */
@NullMarked
package dev.keelson.agent.hollow;

import org.jspecify.annotations.NullMarked;
