package dev.keelson.orchestrator.endpoint;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.served.Served;
import dev.keelson.orchestrator.request.RequestInfo.Target;
import dev.keelson.orchestrator.resource.Custom;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.status.Refusals;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the endpoint for a request. */
public final class Endpoints {
  private static final String MAIN = "";
  private static final Set<String> ONE_BY_ONE = Set.of("update", "patch");
  private static final Set<String> ACROSS_NAMESPACES = Set.of("list", "watch");

  private final Catalog catalog;
  private final Map<String, Map<String, Endpoint>> bySubresource;
  private final Map<String, Endpoint> unstored;
  private final Endpoint questions;

  /** Where a served resource is found. */
  public interface Catalog {
    Optional<Served> find(ApiCall call);

    /** Whether any resource of the request's group and version is served. */
    boolean knowsVersion(ApiCall call);

    /** The row in whose version a built-in resource is stored. */
    Optional<Served> stored(String group, String plural);

    /** Waits briefly until this server creates no more objects of a definition whose deletion has begun. */
    void awaitEnding(String group, String plural);
  }

  /**
   * Knows all endpoints.
   *
   * @param bySubresource endpoints by verb; the resource's own under ""
   * @param unstored for resources without stored objects, by their plural
   * @param questions for all others of these: creating them asks something
   */
  Endpoints(Catalog catalog, Map<String, Map<String, Endpoint>> bySubresource, Map<String, Endpoint> unstored,
      Endpoint questions) {
    this.unstored = unstored;
    this.questions = questions;
    this.catalog = catalog;
    this.bySubresource = bySubresource;
  }

  /**
   * Answers, if the group and version are served.
   *
   * @return whether they are
   */
  public boolean answer(ApiCall call) {
    if (!catalog.knowsVersion(call)) {
      return false;
    }
    var served = catalog.find(call).orElseThrow(Refusals::noSuchResource);
    var target = call.target();
    var sub = target.subresource();
    if (served.resource().isCustom()) {
      checkCustom(call, served);
    }
    if (!sub.isEmpty() && !served.resource().has(sub)) {
      throw Refusals.noSuchResource();
    }
    if (!isInScope(served.resource(), target)) {
      throw Refusals.noSuchResource();
    }
    checkScope(call.info().verb(), target);
    var endpoint = endpoint(call, served, sub);
    boolean stored = served.resource().isStored() || !sub.isEmpty();
    (stored ? endpoint : unstored.getOrDefault(served.resource().plural(), questions)).answer(call, served);
    return true;
  }

  /**
   * Whether the path is one of the resource's. What belongs to the whole cluster is not found below a namespace:
   * authorization has only asked for rights there. A namespace itself counts as being in it.
   */
  static boolean isInScope(Resource resource, Target target) {
    if (resource.namespaced()) {
      return !target.namespace().isEmpty() || target.name().isEmpty();
    }
    return target.namespace().isEmpty()
        || (resource.qualified().equals("namespaces") && target.namespace().equals(target.name()));
  }

  /** Kubernetes routes the requests for custom resources with a handler of their own, which has other errors. */
  private static void checkCustom(ApiCall call, Served served) {
    var resource = served.resource();
    var target = call.target();
    boolean everywhere = resource.namespaced() && target.namespace().isEmpty();
    if (!isInScope(resource, target) || (everywhere && !ACROSS_NAMESPACES.contains(call.info().verb()))) {
      throw Refusals.noSuchResource();
    }
    resource.custom().flatMap(Custom::deprecation).ifPresent(call::warn);
    if (!target.subresource().isEmpty() && !resource.has(target.subresource())) {
      throw served.notFound(target.name());
    }
  }

  /** Objects are created in a collection, and changed one by one. */
  private static void checkScope(String verb, Target target) {
    boolean whole = target.name().isEmpty();
    boolean creates = verb.equals("create") && target.subresource().isEmpty();
    if (whole ? ONE_BY_ONE.contains(verb) : creates) {
      throw Refusals.methodNotAllowed();
    }
  }

  private static boolean takes(Resource resource, String verb) {
    for (var each : resource.verbs()) {
      if (each.text().equals(verb)) {
        return true;
      }
    }
    return false;
  }

  private Endpoint endpoint(ApiCall call, Served served, String sub) {
    var verb = call.info().verb();
    boolean allowed = !sub.isEmpty()
        || takes(served.resource(), verb);
    var endpoint = bySubresource.getOrDefault(sub.isEmpty() ? MAIN : sub, Map.of()).get(verb);
    if (!allowed || endpoint == null) {
      throw Refusals.methodNotAllowed();
    }
    return endpoint;
  }
}
