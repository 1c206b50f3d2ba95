package dev.keelson.agent.stats;

import dev.keelson.agent.cgroup.Usage;
import dev.keelson.agent.node.machine.Capacity;
import java.time.Instant;
import java.util.List;

/** The resource usage of a node at one moment, with the interfaces of the machine's own network. */
record NodeSample(String name, Instant startedAt, Usage usage, List<InterfaceSample> interfaces, Capacity swap) {}
