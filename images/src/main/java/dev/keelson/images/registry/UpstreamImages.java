package dev.keelson.images.registry;

import dev.keelson.images.oci.ImageName;
import java.util.Set;

/** Lists the real images that are unusable even if their registry is reachable, so that a sample replaces them. */
final class UpstreamImages {
  /** Images with schema 1 manifests, which containerd 2 refuses. */
  private static final Set<String> OBSOLETE = Set.of("nginx:1.7.9", "nginx:1.9.1", "vish/stress:latest");
  /** These names are only illustrations in a tutorial. */
  private static final Set<String> FICTIONAL = Set.of("atseashop/api", "atseashop/webfront");
  private static final Set<String> AMD64_ONLY =
      Set.of("jocatalin/kubernetes-bootcamp", "google-samples/kubernetes-bootcamp");

  private UpstreamImages() {}

  static boolean isUnusable(ImageName name, String architecture) {
    return OBSOLETE.contains(name.familiar()) || FICTIONAL.contains(name.repository())
        || (AMD64_ONLY.contains(name.repository()) && !architecture.equals("amd64"));
  }
}
