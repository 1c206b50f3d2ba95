package dev.keelson.orchestrator.server;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.apply.ManagedFields;
import dev.keelson.orchestrator.apply.Writer;
import dev.keelson.orchestrator.apply.fieldpath.FieldSet;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.verb.Ownership;
import dev.keelson.orchestrator.verb.WritableMetadata;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The {@link ManagedFields} for the schema of each resource. */
final class FieldAccounts implements Ownership {
  private static final FieldSet SPEC = FieldSet.names("spec");
  private static final FieldSet STATUS = FieldSet.names("status");

  private final ManagedFields fields;
  private final Release release;
  private final Map<Set<String>, FieldSet> unwritable = new ConcurrentHashMap<>();

  FieldAccounts(InstantSource clock, Release release) {
    this.fields = new ManagedFields(clock, release);
    this.release = release;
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
    return new Writer(owner.name(), owner.apiVersion(), owner.subresource(), ignored(resource, owner.subresource()));
  }

  private FieldSet ignored(Resource resource, String subresource) {
    var ignored = switch (subresource) {
      case "" -> resource.has("status") ? STATUS : FieldSet.EMPTY;
      case "status", "approval" -> SPEC;
      case "ephemeralcontainers" -> release.atLeast(Release.V1_33) ? FieldSet.EMPTY : STATUS;
      default -> STATUS;
    };
    if (resource.isCustom() && release.atLeast(Release.V1_33)) {
      return ignored; // as in Kubernetes, the writer of a status manages the metadata that it sends
    }
    if (resource.qualified().equals("certificatesigningrequests.certificates.k8s.io")) {
      ignored = ignored.union(switch (subresource) {
        case "status" -> FieldSet.names("status", "conditions");
        case "approval" -> FieldSet.names("status", "certificate");
        default -> SPEC;
      });
    }
    return ignored.union(unwritable.computeIfAbsent(WritableMetadata.of(resource, subresource), FieldAccounts::others));
  }

  private static FieldSet others(Set<String> writable) {
    return WritableMetadata.ALL.stream().filter(field -> !writable.contains(field))
        .map(field -> FieldSet.names("metadata", field)).reduce(FieldSet.EMPTY, FieldSet::union);
  }
}
