package dev.keelson.orchestrator.server;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.allocate.Allocation;
import dev.keelson.orchestrator.allocate.ServiceAllocator;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.core.v1.ServiceField;
import dev.keelson.orchestrator.rules.network.NetworkRules;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.verb.ServiceAllocations;
import java.util.ArrayList;
import java.util.Optional;

/** Allocates addresses and ports for Services; other kinds need no allocation. */
final class ServiceClaims implements ServiceAllocations {
  private static final Allocation NOTHING = new Allocation() {
    @Override
    public void commit() {}

    @Override
    public void rollBack() {}
  };

  private final ServiceAllocator allocator;
  private final Release release;

  ServiceClaims(ServiceAllocator allocator, Release release) {
    this.allocator = allocator;
    this.release = release;
  }

  @Override
  public Allocation create(Resource resource, ObjectNode object, boolean dryRun) {
    return isService(resource) ? allocator.create(Service.of(object), dryRun) : NOTHING;
  }

  @Override
  public Allocation update(Resource resource, ObjectNode object, ObjectNode old, boolean dryRun) {
    return isService(resource) ? allocator.update(Service.of(object), Service.of(old), dryRun) : NOTHING;
  }

  @Override
  public Optional<ObjectNode> preview(Resource resource, ObjectNode object, Optional<ObjectNode> old, boolean dryRun) {
    if (!isService(resource) || !release.atLeast(Release.V1_33)) {
      return Optional.empty();
    }
    var errors = new ArrayList<FieldError>();
    var value = FieldValue.of(object, errors, release);
    NetworkRules.CLUSTER_IPS.on(ServiceField.of(value), ServiceField.of(value.with(old.orElseGet(object::objectNode))));
    if (!errors.isEmpty()) {
      throw Refusals.invalid("", "Service", Metadata.name(object), errors);
    }
    var copy = object.deepCopy();
    allocator.preview(Service.of(copy), old.map(Service::of), dryRun);
    return Optional.of(copy);
  }

  @Override
  public void release(Resource resource, ObjectNode object) {
    if (isService(resource)) {
      allocator.release(Service.of(object));
    }
  }

  private static boolean isService(Resource resource) {
    return resource.group().isEmpty() && resource.plural().equals("services");
  }
}
