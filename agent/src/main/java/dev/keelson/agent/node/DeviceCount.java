package dev.keelson.agent.node;

/** How many devices a plugin has: all are the node's capacity, and the healthy ones are allocatable. */
public record DeviceCount(int all, int healthy) {}
