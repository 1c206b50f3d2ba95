package dev.keelson.orchestrator.client.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.object.ObjectKey;
import java.net.URLEncoder;

/** Where the API serves an object, whether it exists or not. */
public record Location(ResourceType type, ObjectId id) {
  /** Returns the key escaped for a URL path, since role names may contain almost any character. */
  ObjectKey key() {
    return new ObjectKey(escape(id.namespace()), escape(id.name()));
  }

  private static String escape(String segment) {
    return URLEncoder.encode(segment, UTF_8).replace("+", "%20").replace("%3A", ":");
  }
}
