package dev.keelson.orchestrator.custom;

import dev.keelson.orchestrator.resource.CrdVersion;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Names;
import dev.keelson.orchestrator.resource.Place;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.SoftLazy;
import dev.keelson.orchestrator.resource.Trait;
import dev.keelson.orchestrator.resource.Verb;
import dev.keelson.orchestrator.schema.CustomShapes;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinitionNames;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinitionVersion;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Derives the API resources from a CustomResourceDefinition. */
public final class CrdResources {
  public static final String GROUP = "apiextensions.k8s.io";
  public static final String PLURAL = "customresourcedefinitions";

  /** The finalizer that keeps a CRD until all its objects are deleted. */
  public static final String CLEANUP_FINALIZER = "customresourcecleanup.apiextensions.k8s.io";

  private CrdResources() {}

  /** Whether its resources can be served, because no other CRD has the same names. */
  public static boolean isEstablished(CustomResourceDefinition definition) {
    return definition.status().isTrue("Established");
  }

  /** Returns a resource for each version, served or not, with the preferred version first. */
  public static List<Resource> resources(CustomResourceDefinition definition, Schema schema) {
    var byApiVersion = new HashMap<String, Resource>();
    var resources = definition.spec().versions().stream()
        .sorted(Comparator.comparing(CustomResourceDefinitionVersion::name, VersionOrder.PREFERRED))
        .map(version -> resource(definition, withWarning(definition, version), schema, byApiVersion)).toList();
    resources.forEach(resource -> byApiVersion.put(resource.version().toString(), resource));
    return resources;
  }

  /** The default warning recommends the best later version that is served and not deprecated. */
  private static CustomResourceDefinitionVersion withWarning(
      CustomResourceDefinition definition, CustomResourceDefinitionVersion version) {
    if (!version.deprecated() || version.deprecationWarning().isPresent()) {
      return version;
    }
    var spec = definition.spec();
    UnaryOperator<String> shown = name -> spec.group() + "/" + name + " " + spec.names().kind();
    var advice = spec.versions().stream().filter(other -> other.served() && !other.deprecated())
        .map(CustomResourceDefinitionVersion::name).min(VersionOrder.PREFERRED)
        .filter(best -> VersionOrder.PREFERRED.compare(best, version.name()) < 0)
        .map(best -> "; use " + shown.apply(best)).orElse("");
    return version.shallowCopy().setDeprecationWarning(shown.apply(version.name()) + " is deprecated" + advice);
  }

  private static Resource resource(CustomResourceDefinition definition, CustomResourceDefinitionVersion version,
      Schema schema, Map<String, Resource> versions) {
    var spec = definition.spec();
    var names = names(definition.status().acceptedNames());
    var groupVersion = new GroupVersion(spec.group(), version.name());
    var custom = new CrdVersion(version, spec.conversion(),
        definition.status().acceptedNames().listKind(), definition.isDeleting(), versions);
    // Built lazily: there may be hundreds of rarely used CRDs, each with thousands of fields.
    var form = new SoftLazy<>(
        () -> new CustomShapes(schema, groupVersion.toString()).kind(names.kind(), custom.schema().json()));
    var place = new Place(spec.scope().equals("Namespaced"), groupVersion.group() + "/" + names.plural());
    return new Resource(groupVersion, names, place, EnumSet.allOf(Verb.class),
        Stream.of("status", "scale").filter(version.subresources().json()::has).toList(),
        Set.of(Trait.GENERATION, Trait.STRICT), form, Optional.of(custom));
  }

  private static Names names(CustomResourceDefinitionNames names) {
    return new Names(names.plural(), names.singular(), names.kind(), List.copyOf(names.shortNames()),
        List.copyOf(names.categories()));
  }
}
