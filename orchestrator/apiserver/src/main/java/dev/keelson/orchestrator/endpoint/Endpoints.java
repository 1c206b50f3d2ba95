package dev.keelson.orchestrator.endpoint;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.request.RequestInfo.Target;
import dev.keelson.orchestrator.resource.CrdVersion;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.status.Refusals;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Routes a request to the endpoint for its resource, subresource and verb. Immutable. */
public final class Endpoints {
  private static final String MAIN = "";
  private static final Set<String> SINGLE_OBJECT_VERBS = Set.of("update", "patch");
  private static final Set<String> ACROSS_NAMESPACES = Set.of("list", "watch");

  private final Catalog catalog;
  private final Map<String, Map<String, Endpoint>> bySubresource;
  private final Map<String, Endpoint> unstored;
  private final Endpoint reviews;

  /** Looks up the served resources. */
  public interface Catalog {
    Optional<ServedVersion> find(ApiCall call);

    /** Whether any resource of the request's group and version is served. */
    boolean knowsVersion(ApiCall call);

    /** Returns a resource in the version in which it is stored. */
    Optional<ServedVersion> stored(String group, String plural);

    /** Waits briefly until this server creates no more objects of a CRD whose deletion has begun. */
    void awaitTerminating(String group, String plural);
  }

  /**
   * @param bySubresource the endpoints by subresource and verb; "" stands for the resource itself
   * @param unstored the endpoints of resources without stored objects, by plural
   * @param reviews the endpoint for all other unstored resources, which are reviews such as TokenReview
   */
  Endpoints(Catalog catalog, Map<String, Map<String, Endpoint>> bySubresource, Map<String, Endpoint> unstored,
      Endpoint reviews) {
    this.unstored = unstored;
    this.reviews = reviews;
    this.catalog = catalog;
    this.bySubresource = bySubresource;
  }

  /** Handles the request and returns true if its group and version are served. */
  public boolean tryServe(ApiCall call) {
    if (!catalog.knowsVersion(call)) {
      return false;
    }
    var served = catalog.find(call).orElseThrow(Refusals::noSuchResource);
    var target = call.target();
    var sub = target.subresource();
    if (served.resource().isCustom()) {
      checkCustom(call, served);
    }
    if ((!sub.isEmpty() && !served.resource().has(sub)) || !isInScope(served.resource(), target)) {
      throw Refusals.noSuchResource();
    }
    checkScope(call.info().verb(), target);
    var endpoint = endpoint(call, served, sub);
    boolean stored = served.resource().isStored() || !sub.isEmpty();
    (stored ? endpoint : unstored.getOrDefault(served.resource().plural(), reviews)).handle(call, served);
    return true;
  }

  /**
   * Whether the path fits the resource's scope. A cluster-scoped object must not be found under a namespace, because
   * authorization has only checked permissions in that namespace. A Namespace counts as inside itself.
   */
  static boolean isInScope(Resource resource, Target target) {
    if (resource.namespaced()) {
      return !target.namespace().isEmpty() || target.name().isEmpty();
    }
    return target.namespace().isEmpty()
        || (resource.qualified().equals("namespaces") && target.namespace().equals(target.name()));
  }

  /** Kubernetes routes the requests for custom resources with a handler of their own, which has other errors. */
  private static void checkCustom(ApiCall call, ServedVersion served) {
    var resource = served.resource();
    var target = call.target();
    boolean everywhere = resource.namespaced() && target.namespace().isEmpty();
    if (!isInScope(resource, target) || (everywhere && !ACROSS_NAMESPACES.contains(call.info().verb()))) {
      throw Refusals.noSuchResource();
    }
    resource.custom().flatMap(CrdVersion::deprecation).ifPresent(call::warn);
    if (!target.subresource().isEmpty() && !resource.has(target.subresource())) {
      throw served.notFound(target.name());
    }
  }

  /** Objects are created in a collection, and changed one by one. */
  private static void checkScope(String verb, Target target) {
    boolean whole = target.name().isEmpty();
    boolean creates = verb.equals("create") && target.subresource().isEmpty();
    if (whole ? SINGLE_OBJECT_VERBS.contains(verb) : creates) {
      throw Refusals.methodNotAllowed();
    }
  }

  private static boolean supportsVerb(Resource resource, String verb) {
    for (var each : resource.verbs()) {
      if (each.text().equals(verb)) {
        return true;
      }
    }
    return false;
  }

  private Endpoint endpoint(ApiCall call, ServedVersion served, String sub) {
    var verb = call.info().verb();
    boolean allowed = !sub.isEmpty()
        || supportsVerb(served.resource(), verb);
    var endpoint = bySubresource.getOrDefault(sub.isEmpty() ? MAIN : sub, Map.of()).get(verb);
    if (!allowed || endpoint == null) {
      throw Refusals.methodNotAllowed();
    }
    return endpoint;
  }
}
