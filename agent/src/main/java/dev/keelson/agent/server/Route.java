package dev.keelson.agent.server;

import java.util.List;

/** A parsed path: {@code page} is its first segment, which names the endpoint. */
record Route(String page, List<String> rest) {
  static Route of(String path) {
    var parts = List.of(path.substring(path.startsWith("/") ? 1 : 0).split("/", -1));
    return new Route(parts.getFirst(), parts.subList(1, parts.size()));
  }
}
