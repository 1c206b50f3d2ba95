package dev.keelson.orchestrator.scheduler.explain;

import dev.keelson.orchestrator.status.Remedy;

/**
 * One thing that keeps a pod from a node, in a user's words.
 *
 * @param problem a short phrase that is the same for all nodes with this obstacle
 * @param detail the numbers or names on this node
 */
record Obstacle(String problem, String detail, Remedy remedy) {}
