package dev.keelson.agent.cgroup;

/** The disk I/O of a cgroup since its creation, in bytes and operations. */
public record Transfers(long readBytes, long writtenBytes, long reads, long writes) {}
