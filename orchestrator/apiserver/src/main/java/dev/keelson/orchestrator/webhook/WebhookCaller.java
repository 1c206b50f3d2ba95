package dev.keelson.orchestrator.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.types.admissionregistration.v1.WebhookClientConfig;
import java.time.Duration;

/** Sends a review to a webhook server and returns its response. Implementations must be thread-safe. */
@FunctionalInterface
public interface WebhookCaller {
  /**
   * Blocks until the response arrives.
   *
   * @param client the address and CA of the server
   * @throws CallFailed if there is no valid response
   */
  JsonNode call(WebhookClientConfig client, JsonNode review, Duration timeout) throws CallFailed;

  /** The webhook gave no valid response. */
  final class CallFailed extends Exception {
    public CallFailed(String message) {
      super(message);
    }
  }
}
