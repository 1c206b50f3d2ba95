package dev.keelson.agent.runtime.gc;

import java.nio.file.Path;

/**
 * The limits for the logs and images that a node keeps.
 *
 * @param logs the parent of the pods' log directories
 * @param reserve a directory for {@link DiskReserve}, on the disk of the container runtime
 */
public record GarbageCollectionSettings(
    LogRotation rotation, ImageGcThresholds imageDisk, ImageLifetime imageLifetime, Path logs, Path reserve) {}
