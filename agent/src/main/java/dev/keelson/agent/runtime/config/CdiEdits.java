package dev.keelson.agent.runtime.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.keelson.agent.device.DeviceFailure;
import dev.keelson.agent.runtime.cri.proto.ContainerConfig;
import dev.keelson.agent.runtime.cri.proto.Device;
import dev.keelson.agent.runtime.cri.proto.KeyValue;
import dev.keelson.agent.runtime.cri.proto.Mount;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Applies the edits of CDI devices to a container, as far as CRI can express them, and refuses the others. */
public final class CdiEdits {
  private static final Set<String> SUPPORTED_EDITS = Set.of("env", "deviceNodes", "mounts", "additionalGids");
  /** The runtime takes the type and the numbers from the node's device file. */
  private static final Set<String> DEVICE_NODE_FIELDS =
      Set.of("path", "hostPath", "permissions", "type", "major", "minor");
  private static final Set<String> MOUNT_OPTIONS = Set.of("bind", "rbind", "ro", "rw", "private", "rprivate");

  private CdiEdits() {}

  public static void apply(JsonNode edits, ContainerConfig.Builder config) throws DeviceFailure {
    require("", fields(edits), SUPPORTED_EDITS);
    for (var variable : edits.path("env")) {
      var parts = variable.asText().split("=", 2);
      if (parts.length < 2 || parts[0].isEmpty()) {
        throw new DeviceFailure("a CDI device has the invalid environment variable " + variable);
      }
      var others = config.getEnvsList().stream().filter(other -> !other.getKey().equals(parts[0])).toList();
      config.clearEnvs().addAllEnvs(others)
          .addEnvs(KeyValue.newBuilder().setKey(parts[0]).setValue(ByteString.copyFromUtf8(parts[1])));
    }
    for (var node : edits.path("deviceNodes")) {
      require("the device setting ", fields(node), DEVICE_NODE_FIELDS);
      var path = node.path("path").asText();
      config.addDevices(Device.newBuilder().setContainerPath(path).setHostPath(node.path("hostPath").asText(path))
          .setPermissions(node.path("permissions").asText("rwm")));
    }
    for (var mount : edits.path("mounts")) {
      add(mount, config);
    }
    edits.path("additionalGids").valueStream().mapToLong(JsonNode::asLong).filter(group -> group != 0)
        .forEach(group -> config.getLinuxBuilder().getSecurityContextBuilder().addSupplementalGroups(group));
  }

  private static void add(JsonNode mount, ContainerConfig.Builder config) throws DeviceFailure {
    var options = mount.path("options").valueStream().map(JsonNode::asText).toList();
    require("the mount option ", options.stream(), MOUNT_OPTIONS);
    require("a mount of type ", Stream.of(mount.path("type").asText("")), Set.of("", "bind", "none"));
    var source = mount.path("hostPath").asText();
    // The runtime would create a directory in its place.
    if (!Files.exists(Path.of(source))) {
      throw new DeviceFailure("a CDI device mounts " + source + ", which does not exist");
    }
    var target = mount.path("containerPath").asText();
    var others = config.getMountsList().stream().filter(other -> !other.getContainerPath().equals(target)).toList();
    config.clearMounts().addAllMounts(others)
        .addMounts(Mount.newBuilder().setHostPath(source).setContainerPath(target).setReadonly(options.contains("ro")));
  }

  private static Stream<String> fields(JsonNode struct) {
    return struct.propertyStream().filter(field -> field.getValue().isValueNode() || !field.getValue().isEmpty())
        .filter(field -> !field.getValue().isNull()).map(Map.Entry::getKey);
  }

  private static void require(String what, Stream<String> used, Set<String> supported) throws DeviceFailure {
    var other = used.filter(each -> !supported.contains(each)).findFirst();
    if (other.isPresent()) {
      throw new DeviceFailure("a CDI device of this container uses " + what + "\"" + other.get() + "\", which needs a"
          + " container runtime with CDI: containerd 1.7.2 or later, with enable_cdi = true");
    }
  }
}
