package dev.keelson.orchestrator.endpoint.proxy;

import dev.keelson.orchestrator.call.ApiCall;

/** Extracts the backend's path and query from a proxy request: everything after the proxy's own path, unchanged. */
public final class ProxyTarget {
  /** The slashes in {@code /api/v1/nodes/NAME/proxy}, and in its old form {@code /api/v1/proxy/nodes/NAME}. */
  private static final int SLASHES = 5;
  /** The number of slashes in a proxy path that includes {@code /namespaces/NAMESPACE}. */
  private static final int SLASHES_IN_NAMESPACE = 7;

  private ProxyTarget() {}

  public static String of(ApiCall call) {
    return of(call.http().target(), !call.target().namespace().isEmpty());
  }

  /** Counts segments, because names may contain the word "proxy" too. */
  public static String of(String target, boolean namespaced) {
    var path = target.replaceFirst("^/+", "/");
    int begin = 0;
    for (int i = 0; i < (namespaced ? SLASHES_IN_NAMESPACE : SLASHES); i++) {
      begin = path.indexOf('/', begin) + 1;
    }
    var rest = path.substring(begin).replaceFirst("^[^/?]*", "");
    return rest.startsWith("/") ? rest : "/" + rest;
  }
}
