package dev.keelson.orchestrator.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.view.View;

/**
 * A patch for an object.
 *
 * @param subresource empty for the object itself
 * @param query additional URL-encoded query parameters, or empty
 */
public record Patch(String contentType, JsonNode body, String subresource, String query) {
  /** Returns a JSON merge patch (RFC 7386). */
  public static Patch merge(JsonNode body) {
    return new Patch("application/merge-patch+json", body, "", "");
  }

  public static Patch merge(View body) {
    return merge(body.tree());
  }

  public static Patch strategic(JsonNode body) {
    return new Patch("application/strategic-merge-patch+json", body, "", "");
  }

  public static Patch strategic(View body) {
    return strategic(body.tree());
  }

  /** Returns this patch for the {@code status} subresource. */
  public Patch status() {
    return new Patch(contentType, body, "status", query);
  }
}
