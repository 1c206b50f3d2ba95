package dev.keelson.agent.volume.jail;

import java.nio.file.Path;

/** A file or directory of the host that a jailed program sees at the absolute path {@code inside}. */
public record Bind(Path host, String inside, boolean writable) {}
