package dev.keelson.agent.runtime.gc;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;

/**
 * A container in the container runtime.
 *
 * @param name as its pod has it
 * @param imageIds of its own image and of those that it mounts, as {@link KeptImage#id}
 * @param log where it writes to, or wrote
 */
public record KeptContainer(
    String id, String podUid, String name, boolean running, Instant createdAt, Set<String> imageIds, Path log) {}
