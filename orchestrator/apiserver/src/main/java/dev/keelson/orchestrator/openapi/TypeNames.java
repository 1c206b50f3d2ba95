package dev.keelson.orchestrator.openapi;

import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.schema.StructShape;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** The names of types in documents, after their Go packages: {@code io.k8s.api.core.v1.Pod}. */
final class TypeNames {
  static final String TIME = "io.k8s.apimachinery.pkg.apis.meta.v1.Time";
  static final String MICRO_TIME = "io.k8s.apimachinery.pkg.apis.meta.v1.MicroTime";
  static final String QUANTITY = "io.k8s.apimachinery.pkg.api.resource.Quantity";
  static final String INT_OR_STRING = "io.k8s.apimachinery.pkg.util.intstr.IntOrString";
  static final String RAW_EXTENSION = "io.k8s.apimachinery.pkg.runtime.RawExtension";
  static final String PATCH = "io.k8s.apimachinery.pkg.apis.meta.v1.Patch";

  private static final String BUILT_IN = "io.k8s.api.";
  private static final Map<String, String> PACKAGES = Map.of(
      "meta", "io.k8s.apimachinery.pkg.apis.meta.",
      "apiextensions", "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.",
      "apiregistration", "io.k8s.kube-aggregator.pkg.apis.apiregistration.");

  private TypeNames() {}

  static String of(StructShape struct) {
    return of(struct.groupVersion(), struct.type());
  }

  /** Returns the name of a type. {@code groupVersion} is spelled as in the schema's table: {@code core/v1}. */
  static String of(String groupVersion, String type) {
    var slash = groupVersion.indexOf('/');
    var folder = groupVersion.substring(0, slash);
    return PACKAGES.getOrDefault(folder, BUILT_IN + folder + ".") + groupVersion.substring(slash + 1) + "." + type;
  }

  /** Returns the name of a kind. Custom kinds have their reversed group: {@code com.example.stable.v1.CronTab}. */
  static String of(Resource resource) {
    return resource.isCustom() ? custom(resource, resource.kind()) : of(resource.version(), resource.kind());
  }

  static String ofCustomList(Resource resource) {
    return custom(resource, resource.listKind());
  }

  private static String custom(Resource resource, String kind) {
    var parts = new ArrayList<>(List.of(resource.group().split("\\.", -1)));
    Collections.reverse(parts);
    return String.join(".", parts) + "." + resource.version().version() + "." + kind;
  }

  /** Returns the name of a kind in the version that serves it, which may be older than its shape. */
  static String of(GroupVersion version, String kind) {
    return of(folder(version) + "/" + version.version(), kind);
  }

  /** Returns the Go package of a group, such as {@code rbac} for {@code rbac.authorization.k8s.io}. */
  static String folder(GroupVersion version) {
    var group = version.group();
    var dot = group.indexOf('.');
    if (group.isEmpty()) {
      return "core";
    }
    return dot < 0 ? group : group.substring(0, dot);
  }

  /** Returns the group version as operation IDs spell it, such as {@code CoreV1}. */
  static String title(GroupVersion version) {
    return capitalized(folder(version)) + capitalized(version.version());
  }

  static String capitalized(String word) {
    return Character.toUpperCase(word.charAt(0)) + word.substring(1);
  }
}
