package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.ContainerField;
import dev.keelson.orchestrator.rules.fields.core.v1.VolumeDeviceField;
import dev.keelson.orchestrator.rules.fields.core.v1.VolumeMountField;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Validates volume mounts and devices of containers. */
final class VolumeMounts {
  private static final Set<String> PROPAGATIONS = Set.of("Bidirectional", "HostToContainer", "None");
  private static final Set<String> RECURSIVE_READ_ONLY = Set.of("Disabled", "IfPossible", "Enabled");

  private VolumeMounts() {}

  static void check(ContainerField container, VolumeNames volumes) {
    mounts(container, volumes);
    devices(container, volumes);
  }

  private static void mounts(ContainerField container, VolumeNames volumes) {
    var devices = pathsByVolume(container.volumeDevices(), VolumeDeviceField::name, VolumeDeviceField::devicePath);
    var devicePaths = Set.copyOf(devices.values());
    var paths = new HashSet<String>();
    for (var mount : container.volumeMounts()) {
      var name = mount.name();
      Values.requiredText(name);
      if (!volumes.names().contains(name.text())) {
        name.notFound();
      }
      var path = mount.mountPath();
      Values.requiredText(path);
      if (!paths.add(path.text())) {
        path.invalid("must be unique");
      }
      if (devices.containsKey(name.text())) {
        name.invalid("must not already exist in volumeDevices");
      }
      if (devicePaths.contains(path.text())) {
        path.invalid("must not already exist as a path in volumeDevices");
      }
      var unindexed = mount.shownAs(container.volumeMounts());
      subPaths(unindexed, volumes.images().contains(name.text()));
      if (!mount.subPath().blank() && !mount.subPathExpr().blank()) {
        mount.subPathExpr().invalid("subPathExpr and subPath are mutually exclusive");
      }
      propagation(unindexed, container);
    }
  }

  /** Keeps each volume's last path, as Kubernetes does. The other list's check finds conflicts with earlier ones. */
  private static <F extends FieldValue> Map<String, String> pathsByVolume(
      ListField<F> items, Function<F, FieldValue> name, Function<F, FieldValue> path) {
    var paths = new HashMap<String, String>();
    items.forEach(item -> paths.put(name.apply(item).text(), path.apply(item).text()));
    return paths;
  }

  private static void subPaths(VolumeMountField mount, boolean isImage) {
    for (var path : List.of(mount.subPath(), mount.subPathExpr())) {
      if (!path.blank() && isImage && !mount.release().atLeast(Release.V1_33)) {
        path.invalid("not allowed in image volume sources");
      } else if (!path.blank()) {
        Paths.descending(path);
      }
    }
  }

  private static void propagation(VolumeMountField mount, ContainerField container) {
    var propagation = mount.mountPropagation();
    Values.supportedIfPresent(propagation, PROPAGATIONS);
    if (propagation.is("Bidirectional") && !container.securityContext().privileged().flag()) {
      propagation.forbidden("Bidirectional mount propagation is available only to privileged containers");
    }
    var recursive = mount.recursiveReadOnly();
    Values.supportedIfPresent(recursive, RECURSIVE_READ_ONLY);
    if ((recursive.is("Enabled") || recursive.is("IfPossible")) && !mount.readOnly().flag()) {
      recursive.forbidden("may only be specified when readOnly is true");
    }
    if (!mount.legacyRules() && (recursive.is("Enabled") || recursive.is("IfPossible")) && propagation.present()
        && !propagation.is("None")) {
      recursive.forbidden("may only be specified when mountPropagation is None or not specified");
    }
  }

  private static void devices(ContainerField container, VolumeNames volumes) {
    var mounts = pathsByVolume(container.volumeMounts(), VolumeMountField::name, VolumeMountField::mountPath);
    var mountPaths = Set.copyOf(mounts.values());
    var names = new HashSet<String>();
    var paths = new HashSet<String>();
    for (var device : container.volumeDevices()) {
      deviceName(device.name(), volumes);
      if (!names.add(device.name().text())) {
        device.name().invalid("must be unique");
      }
      var path = device.devicePath();
      Values.requiredText(path);
      if (!paths.add(path.text())) {
        path.invalid("must be unique");
      }
      if (Paths.hasBackSteps(path.text())) {
        path.invalid("can not contain backsteps ('..')");
      }
      if (mounts.containsKey(device.name().text())) {
        device.name().invalid("must not already exist in volumeMounts");
      }
      if (mountPaths.contains(path.text())) {
        path.invalid("must not already exist as a path in volumeMounts");
      }
    }
  }

  private static void deviceName(FieldValue name, VolumeNames volumes) {
    Values.requiredText(name);
    if (!volumes.names().contains(name.text())) {
      name.notFound();
    } else if (!volumes.blocks().contains(name.text())) {
      name.invalid("can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode");
    }
  }
}
