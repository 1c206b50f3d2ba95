package dev.keelson.agent.csi.mount;

import dev.keelson.agent.plugin.PluginDirectories;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Where the volumes of drivers are. The paths are kubelet's, because drivers and backup tools rely on them.
 *
 * @param pods has a directory for each pod
 */
record Layout(Path pods, PluginDirectories plugins) {
  static final String RECORD = "vol_data.json";
  private static final String KIND = "kubernetes.io~csi";

  /** Has a directory for each of the pod's file systems. */
  Path fileSystems(String podUid) {
    return pods.resolve(podUid).resolve("volumes").resolve(KIND);
  }

  /** Has a link for each of the pod's block devices. */
  Path deviceLinks(String podUid) {
    return pods.resolve(podUid).resolve("volumeDevices").resolve(KIND);
  }

  /** Has a directory for each driver, and {@link #devices}. */
  Path drivers() {
    return plugins.csi();
  }

  Path devices() {
    return drivers().resolve("volumeDevices");
  }

  /** Where the driver publishes the volume. */
  Path target(Publication publication) {
    return publication.block()
        ? devices().resolve("publish").resolve(publication.name()).resolve(publication.podUid())
        : fileSystems(publication.podUid()).resolve(publication.name()).resolve("mount");
  }

  /** The same place, by the path that drivers have mounted from the node. */
  String targetForDriver(Publication publication) throws IOException {
    var pod = pods.resolve(publication.podUid());
    var target = target(publication);
    return (publication.block() ? target : plugins.forDrivers(pod).resolve(pod.relativize(target))).toString();
  }

  /** While this exists, the volume may be published. */
  Path record(Publication publication) {
    return publication.block() ? deviceLinks(publication.podUid()).resolve(publication.name())
        : target(publication).resolveSibling(RECORD);
  }

  /** Where the driver stages the volume. */
  Path target(Staging staging) {
    return staging.block() ? devices().resolve("staging").resolve(staging.device())
        : drivers().resolve(staging.volume().driver()).resolve(staging.volume().directoryName()).resolve("globalmount");
  }

  /** While this exists, the volume may be staged. */
  Path record(Staging staging) {
    return staging.block() ? deviceRecord(staging.device()) : target(staging).resolveSibling(RECORD);
  }

  Path deviceRecord(String name) {
    return devices().resolve(name).resolve("data").resolve(RECORD);
  }
}
