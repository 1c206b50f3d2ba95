/**
 * Nodes with real containers, made as {@code ./dev up} makes them and driven as people do: with kubectl.
 *
 * <p>{@link dev.keelson.acceptance.agents.ThreeNodes} has the processes and ends them. Where the machine lets
 * nobody make nodes, {@code ./dev up} starts hollow ones and says why, and that is what the tests hold it to. Anywhere
 * else, hollow nodes are a failure.
 *
 * <p>Classes start in alphabetical order. Those on nodes are the longest of their suites, so this name must sort first.
 */
@NullMarked
package dev.keelson.acceptance.agents;

import org.jspecify.annotations.NullMarked;
