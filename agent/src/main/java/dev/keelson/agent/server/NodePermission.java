package dev.keelson.agent.server;

import java.util.List;
import java.util.Map;

/** The permission that a request needs: the verb on any of these node subresources, the most general last. */
record NodePermission(String verb, List<String> subresources) {
  /** Endpoints with a subresource of their own; all others need {@code proxy}. */
  private static final Map<String, List<String>> SUBRESOURCES_BY_ENDPOINT = Map.of(
      "stats", List.of("stats"),
      "metrics", List.of("metrics"),
      "logs", List.of("log"),
      "healthz", List.of("healthz", "proxy"),
      "configz", List.of("configz", "proxy"),
      "flagz", List.of("configz", "proxy"),
      "statusz", List.of("statusz", "proxy"),
      "pods", List.of("pods", "proxy"),
      "runningpods", List.of("pods", "proxy"));

  /** Permission to read a node must not be enough for a shell on it, although WebSockets begin with GET. */
  private static final List<String> INTERACTIVE_ENDPOINTS = List.of("exec", "attach", "portForward", "run");

  static NodePermission of(String method, Route route) {
    return new NodePermission(INTERACTIVE_ENDPOINTS.contains(route.page()) ? "create" : verb(method),
        SUBRESOURCES_BY_ENDPOINT.getOrDefault(route.page(), List.of("proxy")));
  }

  private static String verb(String method) {
    return switch (method) {
      case "POST" -> "create";
      case "PUT" -> "update";
      case "PATCH" -> "patch";
      case "DELETE" -> "delete";
      default -> "get";
    };
  }
}
