package dev.keelson.orchestrator.endpoint.served;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.cache.WatchCache;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.call.ProtobufMessages;
import dev.keelson.orchestrator.registry.ObjectRegistry;
import dev.keelson.orchestrator.request.ResponseFormat;
import dev.keelson.orchestrator.resource.CrdVersion;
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
 * @param resource the requested version
 * @param stored the stored version; often the same
 * @param versions converts between the two
 * @param objects the storage for writes and the reads that precede them, in the version {@link #working}
 * @param cache serves gets, lists and watches
 */
public record ServedVersion(Resource resource, Resource stored, Versions versions, ObjectRegistry objects,
    WatchCache cache) {
  /**
   * Returns the version in which writes are admitted and validated: the stored version of a built-in resource, the
   * requested version of a custom one.
   */
  public Resource working() {
    return resource.isCustom() ? resource : stored;
  }

  /** Converts a client's object to the version {@link #working}; may change the argument. */
  public ObjectNode toWorking(ObjectNode object) {
    return resource.isCustom() ? object : versions.toStored(object);
  }

  /** Converts a stored object to the client's version. Does not change the argument, but may return it. */
  public ObjectNode fromStored(ObjectNode object) {
    return versions.fromStored(isConverted() || resource.isCustom() ? object.deepCopy() : object);
  }

  /** Returns the resource as a user's lists and watches see it: the agents' account gets reduced pods. */
  public ServedVersion seenBy(User user) {
    boolean pods = resource.group().isEmpty() && resource.plural().equals("pods");
    return pods && user.name().equals(Names.NODE_AGENTS.user())
        ? new ServedVersion(resource, stored, new NetworkView(versions), objects, cache)
        : this;
  }

  /** Returns the response format that the client accepts. */
  public ResponseFormat acceptance(ApiCall call) {
    var format = !resource.isCustom() && ProtobufMessages.isKnown(resource.version().toString(), resource.kind())
        ? ResponseFormat.ofBuiltIn(call.http())
        : ResponseFormat.ofCustom(call.http());
    return format.withTableOptions(call.query());
  }

  public ResponseFormat watchAcceptance(ApiCall call) {
    return resource.isCustom() ? ResponseFormat.ofCustomWatch(call.http()).withTableOptions(call.query())
        : acceptance(call);
  }

  /** Whether cached objects must be converted before the client gets them. */
  public boolean isConverted() {
    return !resource.equals(stored) || versions.hidesFields()
        || stored.custom().filter(CrdVersion::hasConversionWebhook).isPresent();
  }

  public ObjectNode find(String namespace, String name) {
    return objects.find(namespace, name).orElseThrow(() -> notFound(name));
  }

  public Refusal notFound(String name) {
    return Refusals.notFound(resource.group(), resource.plural(), name);
  }

  /** Adds a deprecation warning for older versions of built-in resources. */
  public void warnIfDeprecated(ApiCall call) {
    if (resource.has(Trait.ALIAS)) {
      call.warn(RemovedVersions.warning(resource, stored));
    }
    if (resource.has(Trait.DEPRECATED)) {
      call.warn(RemovedVersions.deprecation(resource));
    }
  }
}
