package dev.keelson.orchestrator.webhook;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.worker.Wait;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Sends TokenReviews or SubjectAccessReviews to a webhook, and retries temporary failures. Thread-safe; blocks. */
public final class ReviewClient {
  /** The timeout of webhooks that flags configure, and the longest that a file may set. */
  public static final Duration TIMEOUT_MAX = Duration.ofSeconds(30);

  private static final ObjectMapper JSON = new ObjectMapper();
  /** Each pause is half as long again as the one before, as in Kubernetes. */
  private static final Wait RETRIES = Wait.withPauses(
      Stream.iterate(Duration.ofMillis(500), pause -> pause.multipliedBy(3).dividedBy(2)).limit(4).toList());
  private static final Set<Integer> RETRYABLE_STATUSES = Set.of(429, 500, 502, 503, 504);
  /** Clients without credentials can cause calls, and each call takes a connection. */
  private static final int CALLS_MAX = 64;

  private final HttpEndpoint endpoint;
  private final Duration timeout;
  private final OutageLog outage;
  private final Semaphore calls = new Semaphore(CALLS_MAX, true);

  /** Creates a client whose {@code timeout} covers all attempts of one review. */
  public ReviewClient(String purpose, HttpEndpoint endpoint, Duration timeout, InstantSource clock) {
    this.endpoint = endpoint;
    this.timeout = timeout;
    this.outage = new OutageLog("the " + purpose + " webhook " + endpoint, clock);
  }

  /** Sends a review, and returns the status from the response. */
  public JsonNode send(String apiVersion, String kind, JsonNode spec) throws IOException {
    var review = JSON.createObjectNode().put("apiVersion", apiVersion).put("kind", kind).set("spec", spec);
    try {
      var status = status(withDeadline(JSON.writeValueAsBytes(review)));
      outage.succeeded();
      return status;
    } catch (IOException failed) {
      outage.failed(String.valueOf(failed.getMessage()), "only its cached responses are used");
      throw failed;
    }
  }

  private HttpEndpoint.Response withDeadline(byte[] review) throws IOException {
    try {
      return Deadline.within(timeout, () -> withRetries(review));
    } catch (TimeoutException stopped) {
      throw new IOException("context deadline exceeded", stopped);
    } catch (GeneralSecurityException | WebhookCaller.CallFailed failed) {
      throw new IOException(failed.getMessage(), failed);
    }
  }

  private HttpEndpoint.Response withRetries(byte[] review) throws IOException {
    try {
      var attempts = RETRIES.start();
      while (true) {
        try {
          var response = post(review);
          if (!RETRYABLE_STATUSES.contains(response.status()) || !attempts.awaitNext()) {
            return response;
          }
        } catch (SocketException | EOFException broken) {
          // A refused connection is a DialException, and is not retried, as in kube-apiserver.
          if (!attempts.awaitNext()) {
            throw broken;
          }
        }
      }
    } catch (InterruptedException stopped) {
      throw new IOException("context canceled", stopped);
    }
  }

  private HttpEndpoint.Response post(byte[] review) throws IOException, InterruptedException {
    calls.acquire();
    try {
      return endpoint.post(review, timeout);
    } finally {
      calls.release();
    }
  }

  /** Errors do not quote the body, which may repeat a token. */
  private static JsonNode status(HttpEndpoint.Response response) throws IOException {
    if (!response.isSuccess()) {
      throw new IOException("the server responded with status " + response.status());
    }
    try {
      if (JSON.readTree(response.body()).path("status") instanceof ObjectNode status) {
        return status;
      }
    } catch (JsonProcessingException malformed) {
      throw new IOException("the response is not JSON", malformed);
    }
    throw new IOException("the response is not a review with a status");
  }
}
