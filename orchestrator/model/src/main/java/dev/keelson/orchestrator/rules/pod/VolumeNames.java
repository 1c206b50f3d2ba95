package dev.keelson.orchestrator.rules.pod;

import java.util.Set;

/**
 * The volumes of a pod that its containers can mount.
 *
 * @param names the names of all volumes
 * @param blocks the claims, which may be used as block devices
 * @param images the image volumes
 * @param emptyDirs the emptyDir volumes, from which environment variables can be read
 */
record VolumeNames(Set<String> names, Set<String> blocks, Set<String> images, Set<String> emptyDirs) {
  VolumeNames {
    names = Set.copyOf(names);
    blocks = Set.copyOf(blocks);
    images = Set.copyOf(images);
    emptyDirs = Set.copyOf(emptyDirs);
  }
}
