package dev.keelson.orchestrator.scheduler.place;

import java.util.random.RandomGenerator;

/**
 * The random part of a placement.
 *
 * @param start the index of the first node to examine, which rotates so that all nodes of a large cluster are used
 * @param random breaks ties between nodes
 */
public record RandomChoice(int start, RandomGenerator random) {}
