package dev.keelson.agent.runtime.gc;

import java.time.Instant;

/** A pod sandbox in the container runtime. One that is still being created is not ready. */
public record SandboxInfo(String id, String podUid, boolean ready, Instant createdAt) {}
