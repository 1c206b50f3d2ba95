package dev.keelson.orchestrator.scheduler.snapshot.device;

import dev.keelson.orchestrator.object.DefaultClass;
import dev.keelson.orchestrator.pod.PodClaims;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** Finds the DeviceClasses that provide extended resources. */
public final class ClassResources {
  private ClassResources() {}

  /** The names of the classes by resource, for those of these resources that have one. */
  public static Map<String, String> among(Collection<String> resources, DeviceObjects objects) {
    var classes = new HashMap<String, String>();
    objects.classes().stream().sorted(DefaultClass.NEWEST_FIRST).forEach(each -> {
      classes.put(PodClaims.CLASS_RESOURCE + each.name(), each.name());
      classes.putIfAbsent(each.spec().extendedResourceName().orElse(""), each.name());
    });
    classes.keySet().retainAll(resources);
    return classes;
  }
}
