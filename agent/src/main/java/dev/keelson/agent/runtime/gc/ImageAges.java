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

  /** Notes images that are in use; a short-lived container would be missed between two calls of {@link #note}. */
  void noteUse(Set<String> used, Instant now) {
    used.forEach(id -> ages.compute(id, (_, age) -> new Age(age == null ? now : age.found(), now)));
  }

  /** Returns the images that have been unused for longer than the maximum age. Call {@link #note} first. */
  List<KeptImage> expired(List<KeptImage> images, Set<String> used, Instant now) {
    var limit = now.minus(lifetime.max());
    return lifetime.max().isZero() ? List.of() : images.stream().filter(image -> !image.pinned()
        && !used.contains(image.id()) && found(image).isBefore(limit) && used(image).isBefore(limit)).toList();
  }

  /** Records the present images. {@code used} has the ids of the images of all containers, even exited ones. */
  void note(List<KeptImage> images, Set<String> used, Instant now) {
    ages.keySet().retainAll(images.stream().map(KeptImage::id).toList());
    for (var image : images) {
      var age = ages.getOrDefault(image.id(), new Age(now, Instant.EPOCH));
      ages.put(image.id(), used.contains(image.id()) ? new Age(age.found(), now) : age);
    }
  }

  /** Selects unused images, the longest unused first, to free {@code bytesToFree}. Call {@link #note} first. */
  List<KeptImage> unneeded(List<KeptImage> images, Set<String> used, long bytesToFree, Instant now) {
    var chosen = new ArrayList<KeptImage>();
    long freed = 0;
    for (var image : images.stream().sorted(Comparator.comparing(this::used).thenComparing(this::found)).toList()) {
      boolean old = !now.isBefore(found(image).plus(lifetime.min()));
      if (freed < bytesToFree && old && !image.pinned() && !used.contains(image.id())) {
        chosen.add(image);
        freed += image.sizeBytes();
      }
    }
    return chosen;
  }

  private Instant used(KeptImage image) {
    var age = ages.get(image.id());
    return age == null ? Instant.EPOCH : age.used();
  }

  private Instant found(KeptImage image) {
    var age = ages.get(image.id());
    return age == null ? Instant.MAX : age.found();
  }
}
