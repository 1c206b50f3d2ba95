package dev.keelson.agent.csi.mount;

import dev.keelson.agent.plugin.PluginDirectories;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The paths of CSI volumes. They are kubelet's, because drivers and backup tools rely on them.
 *
 * @param pods contains a directory for each pod
 */
record Layout(Path pods, PluginDirectories plugins) {
  static final String RECORD = "vol_data.json";
  private static final String KIND = "kubernetes.io~csi";

  /** Returns the directory with a subdirectory for each of the pod's file systems. */
  Path fileSystems(String podUid) {
    return pods.resolve(podUid).resolve("volumes").resolve(KIND);
  }

  /** Returns the directory with a link for each of the pod's block devices. */
  Path deviceLinks(String podUid) {
    return pods.resolve(podUid).resolve("volumeDevices").resolve(KIND);
  }

  /** Returns the directory with a subdirectory for each driver, and with {@link #devices}. */
  Path drivers() {
    return plugins.csi();
  }

  Path devices() {
    return drivers().resolve("volumeDevices");
  }

  /** Returns where the driver publishes the volume. */
  Path target(Publication publication) {
    return publication.block()
        ? devices().resolve("publish").resolve(publication.name()).resolve(publication.podUid())
        : fileSystems(publication.podUid()).resolve(publication.name()).resolve("mount");
  }

  /** Returns the publish target by the host path that drivers have mounted. */
  String targetForDriver(Publication publication) throws IOException {
    var pod = pods.resolve(publication.podUid());
    var target = target(publication);
    return (publication.block() ? target : plugins.forDrivers(pod).resolve(pod.relativize(target))).toString();
  }

  /** Returns the file whose existence means that the volume may be published. */
  Path record(Publication publication) {
    return publication.block() ? deviceLinks(publication.podUid()).resolve(publication.name())
        : target(publication).resolveSibling(RECORD);
  }

  /** Returns where the driver stages the volume. */
  Path target(Staging staging) {
    return staging.block() ? devices().resolve("staging").resolve(staging.device())
        : drivers().resolve(staging.volume().driver()).resolve(staging.volume().directoryName()).resolve("globalmount");
  }

  /** Returns the file whose existence means that the volume may be staged. */
  Path record(Staging staging) {
    return staging.block() ? deviceRecord(staging.device()) : target(staging).resolveSibling(RECORD);
  }

  Path deviceRecord(String name) {
    return devices().resolve(name).resolve("data").resolve(RECORD);
  }
}
