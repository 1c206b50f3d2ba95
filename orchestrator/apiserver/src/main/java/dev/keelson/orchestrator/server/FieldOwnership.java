package dev.keelson.orchestrator.server;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.apply.ManagedFields;
import dev.keelson.orchestrator.apply.Writer;
import dev.keelson.orchestrator.apply.fieldpath.FieldSet;
import dev.keelson.orchestrator.custom.Converter;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.verb.Ownership;
import dev.keelson.orchestrator.verb.WritableMetadata;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Maintains managedFields with {@link ManagedFields}, ignoring the fields that a write cannot change. Thread-safe. */
final class FieldOwnership implements Ownership {
  private static final FieldSet SPEC = FieldSet.names("spec");
  private static final FieldSet STATUS = FieldSet.names("status");
  private static final FieldSet SPEC_AND_DELETION = SPEC.union(FieldSet.names("metadata", "deletionTimestamp"));

  private final ManagedFields fields;
  private final Release release;
  private final Converter converter;
  private final Map<Set<String>, FieldSet> unwritable = new ConcurrentHashMap<>();

  FieldOwnership(InstantSource clock, Release release, Converter converter) {
    this.fields = new ManagedFields(clock, release);
    this.release = release;
    this.converter = converter;
  }

  @Override
  public void update(Resource resource, Optional<ObjectNode> old, ObjectNode object, Owner owner) {
    fields.update(old, object, resource.shape(), writer(resource, owner));
  }

  @Override
  public ObjectNode apply(
      Resource resource, Optional<ObjectNode> old, ObjectNode desired, Owner owner, boolean force) {
    return fields.apply(old, desired, resource.shape(), writer(resource, owner), force);
  }

  private Writer writer(Resource resource, Owner owner) {
    return new Writer(owner.name(), owner.apiVersion(), owner.subresource(), ignored(resource, owner.subresource()),
        ManagerConversion.of(resource, converter));
  }

  private FieldSet ignored(Resource resource, String subresource) {
    if (subresource.equals("status") && resource.qualified().equals("servicecidrs.networking.k8s.io")) {
      return release.atLeast(Release.V1_33) && !release.atLeast(Release.V1_36) ? FieldSet.EMPTY
          : SPEC.union(FieldSet.names("metadata"));
    }
    var ignored = switch (subresource) {
      case "" -> resource.has("status") ? STATUS : FieldSet.EMPTY;
      case "status", "approval" -> SPEC;
      case "ephemeralcontainers", "resize" -> release.atLeast(Release.V1_33) ? FieldSet.EMPTY : STATUS;
      default -> STATUS;
    };
    if (release.atLeast(Release.V1_33) && WritableMetadata.managesDiscarded(resource, subresource)) {
      return ignored;
    }
    if (WritableMetadata.isUnmanaged(resource, subresource)) {
      return ignored.union(FieldSet.names("metadata"));
    }
    if (resource.qualified().equals("certificatesigningrequests.certificates.k8s.io")) {
      ignored = ignored.union(switch (subresource) {
        case "status" -> FieldSet.names("status", "conditions");
        case "approval" -> FieldSet.names("status", "certificate");
        default -> SPEC;
      });
    }
    if (subresource.equals("status") && resource.qualified().equals("pods")) {
      ignored = SPEC_AND_DELETION;
    }
    var writable = WritableMetadata.of(resource, subresource);
    return ignored.union(unwritable.computeIfAbsent(writable, FieldOwnership::others));
  }

  private static FieldSet others(Set<String> writable) {
    return WritableMetadata.ALL.stream().filter(field -> !writable.contains(field))
        .map(field -> FieldSet.names("metadata", field)).reduce(FieldSet.EMPTY, FieldSet::union);
  }
}
