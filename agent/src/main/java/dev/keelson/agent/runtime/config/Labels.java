package dev.keelson.agent.runtime.config;

/** The labels by which tools find pods in a container runtime; the same as kubelet's. */
public final class Labels {
  public static final String POD_NAME = "io.kubernetes.pod.name";
  public static final String POD_NAMESPACE = "io.kubernetes.pod.namespace";
  public static final String POD_UID = "io.kubernetes.pod.uid";
  static final String CONTAINER_NAME = "io.kubernetes.container.name";

  /** Our own annotation of a container: its image as the pod named it. The runtime knows only the image's id. */
  public static final String IMAGE = "keelson.dev/image";

  /** Our own annotation of a container: the ids of the images that it mounts, separated by commas. */
  public static final String VOLUME_IMAGES = "keelson.dev/volume-images";

  /** Our own annotation of a container, in JSON: the IDs of its devices, by the resource of their plugin. */
  static final String DEVICES = "keelson.dev/devices";

  /** Annotations in JSON that let a container's preStop hook run after its pod's object is gone. */
  public static final String PRE_STOP = "io.kubernetes.container.preStopHandler";
  public static final String PORTS = "io.kubernetes.container.ports";

  private Labels() {}
}
