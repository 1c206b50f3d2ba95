package dev.keelson.orchestrator.resource;

import dev.keelson.orchestrator.schema.StructShape;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * One version of a resource.
 *
 * @param subresources in the order of discovery
 * @param form supplies the schema of its objects
 * @param custom empty for built-in resources
 */
public record Resource(
    GroupVersion version,
    Names names,
    Place place,
    Set<Verb> verbs,
    List<String> subresources,
    Set<Trait> traits,
    Supplier<StructShape> form,
    Optional<CrdVersion> custom) {
  public Resource {
    verbs = Set.copyOf(verbs);
    subresources = List.copyOf(subresources);
    traits = Set.copyOf(traits);
  }

  public StructShape shape() {
    return form.get();
  }

  public String group() {
    return version.group();
  }

  public String plural() {
    return names.plural();
  }

  public String kind() {
    return names.kind();
  }

  public boolean isCustom() {
    return custom.isPresent();
  }

  public String listKind() {
    return custom.map(CrdVersion::listKind).orElseGet(() -> kind() + "List");
  }

  public boolean namespaced() {
    return place.namespaced();
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  public boolean has(String subresource) {
    return subresources.contains(subresource);
  }

  public boolean isStored() {
    return !place.path().isEmpty();
  }

  /** Returns the plural and the group, such as {@code deployments.apps}. */
  public String qualified() {
    return group().isEmpty() ? plural() : plural() + "." + group();
  }

  /** Hashes only the version and name: every request looks resources up in maps, and the rest is large. */
  @Override
  public int hashCode() {
    return 31 * version.hashCode() + plural().hashCode();
  }

  @Override
  public String toString() {
    return version + " " + plural();
  }
}
