package dev.keelson.orchestrator.endpoint.served;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.cache.WatchCache;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.call.Messages;
import dev.keelson.orchestrator.registry.ObjectRegistry;
import dev.keelson.orchestrator.request.Acceptance;
import dev.keelson.orchestrator.resource.Custom;
import dev.keelson.orchestrator.resource.RemovedVersions;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.Trait;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;

/**
 * A resource in a version that clients can use, with access to the objects of its stored version.
 *
 * @param resource as it is asked for
 * @param stored the row of the stored version; often the same
 * @param versions converts between the two
 * @param objects for writes, and reads that writes begin with; in the version in which writes are decided
 * @param cache for reads
 */
public record Served(Resource resource, Resource stored, Versions versions, ObjectRegistry objects, WatchCache cache) {
  /** The row in whose version writes are decided: the stored one of built-in kinds, the client's own of custom ones. */
  public Resource decided() {
    return resource.isCustom() ? resource : stored;
  }

  /** An object of the client's in the version in which writes are decided; may change it. */
  public ObjectNode toDecided(ObjectNode object) {
    return resource.isCustom() ? object : versions.toStored(object);
  }

  /** Does not change the object, but may return it. */
  public ObjectNode fromStored(ObjectNode object) {
    return versions.fromStored(isConverted() || resource.isCustom() ? object.deepCopy() : object);
  }

  /** For the lists and watches of a user. */
  public Served seenBy(User user) {
    boolean pods = resource.group().isEmpty() && resource.plural().equals("pods");
    return pods && user.name().equals(Names.NODE_AGENTS.user())
        ? new Served(resource, stored, new NetworkView(versions), objects, cache)
        : this;
  }

  /** How the client wants to see its objects. */
  public Acceptance acceptance(ApiCall call) {
    return !resource.isCustom() && Messages.isKnown(resource.version().toString(), resource.kind())
        ? Acceptance.ofBuiltIn(call.http())
        : Acceptance.ofCustom(call.http());
  }

  /** Whether what the cache has is not what the client is to see. */
  public boolean isConverted() {
    return !resource.equals(stored) || versions.hidesFields()
        || stored.custom().filter(Custom::isConvertedElsewhere).isPresent();
  }

  public ObjectNode find(String namespace, String name) {
    return objects.find(namespace, name).orElseThrow(() -> notFound(name));
  }

  public Refusal notFound(String name) {
    return Refusals.notFound(resource.group(), resource.plural(), name);
  }

  /** Adds a deprecation warning for older versions of built-in resources. */
  public void warn(ApiCall call) {
    if (resource.has(Trait.ALIAS)) {
      call.warn(RemovedVersions.warning(resource, stored));
    }
    if (resource.has(Trait.DEPRECATED)) {
      call.warn(RemovedVersions.deprecation(resource));
    }
  }
}
