package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.rules.check.FieldValue;
import java.util.List;
import java.util.stream.Stream;

/** Validates the deprecated annotations that choose the AppArmor profiles of a pod's containers. */
final class AppArmorAnnotations {
  private static final String PREFIX = "container.apparmor.security.beta.kubernetes.io/";

  private AppArmorAnnotations() {}

  static void created(FieldValue pod) {
    var annotations = pod.at("metadata", "annotations");
    for (var key : keys(annotations)) {
      var name = key.substring(PREFIX.length());
      if (Stream.of("initContainers", "containers").flatMap(list -> pod.at("spec", list).items().stream())
          .noneMatch(container -> container.at("name").is(name))) {
        annotations.key(key).invalid(name, "container not found");
      }
      var profile = annotations.key(key).text();
      if (!List.of("", "runtime/default", "unconfined").contains(profile) && !profile.startsWith("localhost/")) {
        annotations.key(key).invalid("invalid AppArmor profile name: \"" + profile + "\"");
      }
    }
  }

  /** Otherwise an update could unconfine a container at its next restart. */
  static void changed(FieldValue pod, FieldValue old) {
    var after = pod.at("metadata", "annotations");
    var before = old.at("metadata", "annotations");
    for (var key : keys(before)) {
      if (!after.key(key).present() || !after.key(key).is(before.key(key).text())) {
        after.key(key).forbidden("may not remove or update AppArmor annotations");
      }
    }
    keys(after).stream().filter(key -> !before.key(key).present())
        .forEach(key -> after.key(key).forbidden("may not add AppArmor annotations"));
  }

  private static List<String> keys(FieldValue annotations) {
    return annotations.keys().stream().filter(key -> key.startsWith(PREFIX)).toList();
  }
}
