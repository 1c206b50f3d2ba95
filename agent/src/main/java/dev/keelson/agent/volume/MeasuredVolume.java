package dev.keelson.agent.volume;

import dev.keelson.agent.csi.mount.VolumeStats;
import java.util.Optional;

/** A pod's volume whose driver or server reports its usage, with the name of its claim. */
public record MeasuredVolume(String name, Optional<String> claim, VolumeStats stats) {}
