package dev.keelson.agent.runtime.gc;

import java.time.Duration;

/**
 * How long unused images are kept (kubelet's imageMinimumGCAge and imageMaximumGCAge).
 *
 * @param min the age below which an image is kept even if the disk is full, because an image that was just pulled is
 *     about to be used
 * @param max the idle time after which an image is removed even if there is space; zero for no limit
 */
public record ImageLifetime(Duration min, Duration max) {
  public static final ImageLifetime DEFAULT = new ImageLifetime(Duration.ofMinutes(2), Duration.ZERO);
}
