package dev.keelson.agent.cgroup;

/** The disk I/O of a cgroup since its creation, in bytes and operations. */
public record IoStats(long readBytes, long writtenBytes, long reads, long writes) {}
