package dev.keelson.agent.volume;

/** A raw block volume in a container. */
public record BlockDevice(String containerPath, String hostPath, boolean readOnly) {}
