package dev.keelson.orchestrator.scheduler.snapshot.device;

import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.types.resource.v1.DeviceClass;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** Finds the DeviceClasses that provide extended resources. */
public final class ClassResources {
  /** Of classes with the same resource, the newest wins, and then the first by name. */
  private static final Comparator<DeviceClass> PRECEDENCE =
      Comparator.comparing((DeviceClass each) -> each.metadata().creationTimestampText()).reversed()
          .thenComparing(DeviceClass::name);

  private ClassResources() {}

  /** The names of the classes by resource, for those of these resources that have one. */
  public static Map<String, String> among(Collection<String> resources, DeviceObjects objects) {
    var classes = new HashMap<String, String>();
    objects.classes().stream().sorted(PRECEDENCE).forEach(each -> {
      classes.put(PodClaims.CLASS_RESOURCE + each.name(), each.name());
      classes.putIfAbsent(each.spec().extendedResourceName().orElse(""), each.name());
    });
    classes.keySet().retainAll(resources);
    return classes;
  }
}
