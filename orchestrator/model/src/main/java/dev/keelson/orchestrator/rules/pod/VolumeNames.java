package dev.keelson.orchestrator.rules.pod;

import java.util.Set;

/**
 * The volumes of a pod that its containers can mount.
 *
 * @param names of all volumes
 * @param blocks of those that may be used as block devices: claims
 * @param images of those that hold an image
 * @param emptyDirs of those from which environment variables can be read
 */
record VolumeNames(Set<String> names, Set<String> blocks, Set<String> images, Set<String> emptyDirs) {
  VolumeNames {
    names = Set.copyOf(names);
    blocks = Set.copyOf(blocks);
    images = Set.copyOf(images);
    emptyDirs = Set.copyOf(emptyDirs);
  }
}
