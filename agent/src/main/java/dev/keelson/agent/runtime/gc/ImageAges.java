package dev.keelson.agent.runtime.gc;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Remembers when each image was first seen and last used. Guarded by the lock of {@link GarbageCollection}. */
final class ImageAges {
  private final Map<String, Age> ages = new HashMap<>();
  private final ImageLifetime lifetime;

  private record Age(Instant found, Instant used) {}

  ImageAges(ImageLifetime lifetime) {
    this.lifetime = lifetime;
  }

  /**
   * Notes images that are in use; a short-lived container would be missed between two calls of {@link #recordImages}.
   */
  void recordUse(Set<String> used, Instant now) {
    used.forEach(id -> ages.compute(id, (_, age) -> new Age(age == null ? now : age.found(), now)));
  }

  /** Returns the images that have been unused for longer than the maximum age. Call {@link #recordImages} first. */
  List<ImageInfo> expired(List<ImageInfo> images, Set<String> used, Instant now) {
    var limit = now.minus(lifetime.max());
    return lifetime.max().isZero() ? List.of() : images.stream().filter(image -> !image.pinned()
        && !used.contains(image.id()) && firstSeen(image).isBefore(limit) && lastUsed(image).isBefore(limit)).toList();
  }

  /** Records the present images. {@code used} has the ids of the images of all containers, even exited ones. */
  void recordImages(List<ImageInfo> images, Set<String> used, Instant now) {
    ages.keySet().retainAll(images.stream().map(ImageInfo::id).toList());
    for (var image : images) {
      var age = ages.getOrDefault(image.id(), new Age(now, Instant.EPOCH));
      ages.put(image.id(), used.contains(image.id()) ? new Age(age.found(), now) : age);
    }
  }

  /** Selects unused images, the longest unused first, to free {@code bytesToFree}. Call {@link #recordImages} first. */
  List<ImageInfo> unneeded(List<ImageInfo> images, Set<String> used, long bytesToFree, Instant now) {
    var chosen = new ArrayList<ImageInfo>();
    long freed = 0;
    for (var image : images.stream().sorted(Comparator.comparing(this::lastUsed).thenComparing(this::firstSeen))
        .toList()) {
      boolean old = !now.isBefore(firstSeen(image).plus(lifetime.min()));
      if (freed < bytesToFree && old && !image.pinned() && !used.contains(image.id())) {
        chosen.add(image);
        freed += image.sizeBytes();
      }
    }
    return chosen;
  }

  private Instant lastUsed(ImageInfo image) {
    var age = ages.get(image.id());
    return age == null ? Instant.EPOCH : age.used();
  }

  private Instant firstSeen(ImageInfo image) {
    var age = ages.get(image.id());
    return age == null ? Instant.MAX : age.found();
  }
}
