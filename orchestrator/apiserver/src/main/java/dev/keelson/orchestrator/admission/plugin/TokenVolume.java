package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.DownwardAPIVolumeFile;
import dev.keelson.orchestrator.types.core.v1.KeyToPath;
import dev.keelson.orchestrator.types.core.v1.ObjectFieldSelector;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.ProjectedVolumeSource;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.types.core.v1.VolumeMount;
import dev.keelson.orchestrator.types.core.v1.VolumeProjection;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Adds the volume with a service account's token, the cluster's CA certificate and the namespace. */
final class TokenVolume {
  private static final String PATH = "/var/run/secrets/kubernetes.io/serviceaccount";
  private static final String PREFIX = "kube-api-access-";
  /** No vowels, so that a suffix never spells a word (apimachinery's util/rand). */
  private static final String LETTERS = "bcdfghjklmnpqrstvwxz2456789";
  private static final int SUFFIX_LETTERS = 5;
  private static final int MODE = 0644;
  /** An hour, and a little more to distinguish these tokens from those requested with one hour. */
  private static final int TOKEN_SECONDS = 3607;

  private final RandomGenerator random;

  TokenVolume(RandomGenerator random) {
    this.random = random;
  }

  /** Adds the volume, unless all containers already have a mount at its path. */
  void mount(PodSpec spec) {
    var name = existing(spec);
    var used = name.isEmpty() ? PREFIX + suffix() : name;
    boolean mounted = false;
    for (var container : Containers.withResources(spec)) {
      mounted |= mount(container, used);
    }
    if (mounted && name.isEmpty()) {
      add(spec, used);
    }
  }

  private static String existing(PodSpec spec) {
    for (var volume : spec.volumes()) {
      var name = volume.name();
      if (name.startsWith(PREFIX)) {
        return name;
      }
    }
    return "";
  }

  private static boolean mount(Container container, String volume) {
    for (var mount : container.volumeMounts()) {
      if (mount.mountPath().equals(PATH)) {
        return false;
      }
    }
    container.editVolumeMounts().add(VolumeMount.empty().setName(volume).setReadOnly(true).setMountPath(PATH));
    return true;
  }

  private static void add(PodSpec spec, String name) {
    var token = VolumeProjection.empty();
    token.editServiceAccountToken().setExpirationSeconds(TOKEN_SECONDS).setPath("token");
    var rootCa = VolumeProjection.empty();
    rootCa.editConfigMap().setName("kube-root-ca.crt").editItems()
        .add(KeyToPath.empty().setKey("ca.crt").setPath("ca.crt"));
    var namespace = VolumeProjection.empty();
    namespace.editDownwardAPI().editItems().add(DownwardAPIVolumeFile.empty().setPath("namespace")
        .setFieldRef(ObjectFieldSelector.empty().setApiVersion("v1").setFieldPath("metadata.namespace")));
    spec.editVolumes().add(Volume.empty().setName(name).setProjected(
        ProjectedVolumeSource.empty().setSources(List.of(token, rootCa, namespace)).setDefaultMode(MODE)));
  }

  private String suffix() {
    return random.ints(SUFFIX_LETTERS, 0, LETTERS.length()).mapToObj(i -> LETTERS.substring(i, i + 1))
        .collect(Collectors.joining());
  }
}
