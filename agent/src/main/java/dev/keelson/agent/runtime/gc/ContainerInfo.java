package dev.keelson.agent.runtime.gc;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;

/**
 * A container in the container runtime.
 *
 * @param name the container's name in its pod
 * @param imageIds the {@link ImageInfo#id} of its own image and of the images that it mounts
 */
public record ContainerInfo(
    String id, String podUid, String name, boolean running, Instant createdAt, Set<String> imageIds, Path log) {}
