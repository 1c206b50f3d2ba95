package dev.keelson.agent.runtime.container;

import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.VersionResponse;
import dev.keelson.agent.volume.MountPoint;
import dev.keelson.agent.volume.MountPoint.ImageSource;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Resolves the mounts of image volumes. CRI has no feature flag for them, and a containerd that is too old drops the
 * fields that it does not know, so its version decides.
 */
record ImageMounts(Cri cri) {
  private static final Pattern VERSION = Pattern.compile("v?(\\d{1,4})\\.(\\d{1,4}).*");

  /** Returns the mounts with the ids of their images. Fails if the runtime cannot mount one. */
  List<MountPoint> resolve(List<MountPoint> mounts) throws ConfigFailure, CriFailure {
    var resolved = new ArrayList<MountPoint>();
    for (var mount : mounts) {
      resolved.add(mount.image().isEmpty() ? mount : mount.withImage(resolve(mount.image().get())));
    }
    return resolved;
  }

  private ImageSource resolve(ImageSource source) throws ConfigFailure, CriFailure {
    requireSupport(cri.version(), source);
    var image = cri.images().find(source.image())
        .orElseThrow(() -> new ConfigFailure("image \"" + source.image() + "\" of a volume is no longer present"));
    return new ImageSource(image.getId(), source.subPath());
  }

  static void requireSupport(VersionResponse runtime, ImageSource source) throws ConfigFailure {
    var version = VERSION.matcher(runtime.getRuntimeVersion());
    if (!runtime.getRuntimeName().equals("containerd") || !version.matches()) {
      return;
    }
    boolean whole = source.subPath().isEmpty();
    int major = Integer.parseInt(version.group(1));
    int minor = Integer.parseInt(version.group(2));
    int needed = whole ? 1 : 2;
    if (major < 2 || (major == 2 && minor < needed)) {
      throw new ConfigFailure("cannot mount image \"" + source.image() + "\": containerd " + major + "." + minor
          + " does not support " + (whole ? "" : "subPath in ") + "image volumes; use containerd 2." + needed
          + " or later");
    }
  }
}
