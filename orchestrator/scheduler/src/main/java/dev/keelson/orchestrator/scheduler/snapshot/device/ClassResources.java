package dev.keelson.orchestrator.scheduler.snapshot.device;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.pod.PodClaims;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** Finds the DeviceClasses that provide extended resources. */
public final class ClassResources {
  /** Of classes with the same resource, the newest wins, and then the first by name. */
  private static final Comparator<ObjectNode> PRECEDENCE =
      Comparator.<ObjectNode, String>comparing(each -> Metadata.text(each, "creationTimestamp")).reversed()
          .thenComparing(Metadata::name);

  private ClassResources() {}

  /** The names of the classes by resource, for those of these resources that have one. */
  public static Map<String, String> among(Collection<String> resources, DeviceObjects objects) {
    var classes = new HashMap<String, String>();
    objects.classes().stream().sorted(PRECEDENCE).forEach(each -> {
      classes.put(PodClaims.CLASS_RESOURCE + Metadata.name(each), Metadata.name(each));
      classes.putIfAbsent(each.path("spec").path("extendedResourceName").asText(""), Metadata.name(each));
    });
    classes.keySet().retainAll(resources);
    return classes;
  }
}
