/**
 * Collects which parts of the agent cannot do their work, so that the node is not Ready meanwhile.
 *
 * <p>Start at {@link dev.keelson.agent.node.readiness.Readiness}. Each part reports to its own
 * {@link dev.keelson.agent.node.readiness.PartHealth}, from any thread.
 * {@link dev.keelson.agent.node.readiness.WorkerDeath} makes the agent exit when a worker dies.
 *
 * <p>Must not know: any other package of the agent, the API.
 */
@NullMarked
package dev.keelson.agent.node.readiness;

import org.jspecify.annotations.NullMarked;
