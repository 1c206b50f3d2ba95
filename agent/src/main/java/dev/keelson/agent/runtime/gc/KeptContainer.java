package dev.keelson.agent.runtime.gc;

import java.nio.file.Path;
import java.time.Instant;

/**
 * A container in the container runtime.
 *
 * @param name as its pod has it
 * @param imageId as {@link KeptImage#id}
 * @param log where it writes to, or wrote
 */
public record KeptContainer(
    String id, String podUid, String name, boolean running, Instant createdAt, String imageId, Path log) {}
