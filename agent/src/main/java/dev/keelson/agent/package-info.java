/**
 * The node agent, which does the work of kubelet.
 *
 * <p>{@link dev.keelson.agent.pod} decides what happens to a pod on its node; {@link dev.keelson.agent.runtime} runs it
 * in a container runtime, and {@link dev.keelson.agent.hollow} simulates that; {@link dev.keelson.agent.node} reports
 * the node's status; {@link dev.keelson.agent.program} has the commands. Every package below says which thread owns its
 * state.
 *
 * <p>Must not know: how the API server works. An agent is a client like any other.
 */
@NullMarked
package dev.keelson.agent;

import org.jspecify.annotations.NullMarked;
