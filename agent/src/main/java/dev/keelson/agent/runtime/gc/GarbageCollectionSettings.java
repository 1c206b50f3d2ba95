package dev.keelson.agent.runtime.gc;

import java.nio.file.Path;

/**
 * How much a node keeps.
 *
 * @param logs where each pod has a directory of logs
 * @param reserve a directory for {@link DiskReserve}, on the disk of the container runtime
 */
public record GarbageCollectionSettings(
    LogRotation rotation, ImageDisk imageDisk, ImageLifetime imageLifetime, Path logs, Path reserve) {}
