package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the volumes of a pod that containers use. As in kubelet, the others are not made and cannot hold a pod up. */
final class UsedVolumes {
  private UsedVolumes() {}

  /** Those of init containers and main containers. */
  static List<JsonNode> atStart(JsonNode pod) {
    return usedBy(pod, containers(pod, "initContainers", "containers"));
  }

  /** Also those of ephemeral containers. */
  static List<JsonNode> all(JsonNode pod) {
    return usedBy(pod, containers(pod, "initContainers", "containers", "ephemeralContainers"));
  }

  /** Those of one container that were not needed at the pod's start. */
  static List<JsonNode> addedBy(JsonNode pod, JsonNode container) {
    var made = atStart(pod);
    return usedBy(pod, Stream.of(container)).stream().filter(volume -> !made.contains(volume)).toList();
  }

  /** The volume with this name, whether or not it is used. */
  static Optional<JsonNode> named(JsonNode pod, String name) {
    return pod.path("spec").path("volumes").valueStream().filter(volume -> volume.path("name").asText().equals(name))
        .findFirst();
  }

  /** Whether an init or main container has the volume in this list: {@code volumeMounts} or {@code volumeDevices}. */
  static boolean isIn(JsonNode pod, String list, JsonNode volume) {
    return containers(pod, "initContainers", "containers").flatMap(container -> container.path(list).valueStream())
        .anyMatch(use -> use.path("name").equals(volume.path("name")));
  }

  private static Stream<JsonNode> containers(JsonNode pod, String... lists) {
    return Stream.of(lists).flatMap(list -> pod.path("spec").path(list).valueStream());
  }

  private static Stream<String> names(JsonNode container) {
    var mounted = Stream.of("volumeMounts", "volumeDevices").flatMap(list -> container.path(list).valueStream())
        .map(use -> use.path("name"));
    var read = container.path("env").valueStream().map(item -> item.at("/valueFrom/fileKeyRef/volumeName"));
    return Stream.concat(mounted, read).filter(JsonNode::isTextual).map(JsonNode::asText);
  }

  private static List<JsonNode> usedBy(JsonNode pod, Stream<JsonNode> containers) {
    Set<String> names = containers.flatMap(UsedVolumes::names).collect(Collectors.toSet());
    return pod.path("spec").path("volumes").valueStream()
        .filter(volume -> names.contains(volume.path("name").asText())).toList();
  }
}
