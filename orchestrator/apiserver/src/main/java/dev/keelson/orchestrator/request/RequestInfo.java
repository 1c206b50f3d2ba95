package dev.keelson.orchestrator.request;

import dev.keelson.orchestrator.resource.GroupVersion;
import java.util.Optional;
import java.util.Set;

/**
 * The resource and verb of a request, as authorization needs them (apiserver's RequestInfo).
 *
 * @param verb the Kubernetes verb, such as {@code list}; for a non-resource path, the HTTP method in lower case
 * @param path the decoded path
 * @param target empty for paths that are not resources
 */
public record RequestInfo(String verb, String path, Optional<Target> target) {
  public static final Set<String> HEALTH_PATHS = Set.of("/healthz", "/livez", "/readyz");

  private static final Set<String> STREAMS = Set.of("exec", "attach", "portforward", "proxy", "log");

  /** Whether this is a watch or a stream, whose duration the client decides. */
  public boolean isLongRunning() {
    return verb.equals("watch") || isStream();
  }

  public boolean isStream() {
    return target.filter(each -> STREAMS.contains(each.subresource())).isPresent();
  }

  public boolean isHealthCheck() {
    return HEALTH_PATHS.contains(path);
  }

  /**
   * The resource part of a path.
   *
   * @param namespace empty for cluster scope
   * @param name empty for the whole collection
   * @param subresource may be empty
   * @param rest the path after the subresource, without a leading slash; used only for proxies
   */
  public record Target(
      GroupVersion version, String namespace, String resource, String name, String subresource, String rest) {
    /** Returns the name as in RBAC rules, such as {@code pods/log}. */
    public String resourceAndSub() {
      return subresource.isEmpty() ? resource : resource + "/" + subresource;
    }
  }
}
