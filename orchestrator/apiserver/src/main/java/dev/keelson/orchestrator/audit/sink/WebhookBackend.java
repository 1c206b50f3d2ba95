package dev.keelson.orchestrator.audit.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.webhook.HttpEndpoint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Posts each batch as an EventList. */
public record WebhookBackend(HttpEndpoint endpoint, Duration initialBackoff) implements Backend {
  private static final String HEAD =
      "{\"kind\":\"EventList\",\"apiVersion\":\"audit.k8s.io/v1\",\"metadata\":{},\"items\":[";

  /** The timeout, attempts and backoff factor are kube-apiserver's. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int ATTEMPTS = 5;
  private static final double BACKOFF_FACTOR = 1.5;

  /** A failure that a retry would not fix. */
  private static final class Rejected extends IOException {
    Rejected(String message) {
      super(message);
    }
  }

  @Override
  public String name() {
    return "webhook";
  }

  @Override
  public byte[] encode(JsonNode event) {
    return JsonText.compact(event);
  }

  @Override
  public void send(List<byte[]> events) throws IOException {
    var list = new ByteArrayOutputStream();
    var before = HEAD;
    for (var event : events) {
      list.writeBytes(before.getBytes(UTF_8));
      list.writeBytes(event);
      before = ",";
    }
    list.writeBytes("]}".getBytes(UTF_8));
    var response = endpoint.post(list.toByteArray(), TIMEOUT);
    if (!response.isSuccess()) {
      var message = "the server responded with status " + response.status();
      throw response.status() >= 500 || response.status() == 429 ? new IOException(message) : new Rejected(message);
    }
  }

  @Override
  public Optional<Duration> retryAfter(IOException failure, int failures) {
    return failure instanceof Rejected || failures >= ATTEMPTS ? Optional.empty()
        : Optional.of(Duration.ofMillis((long) (initialBackoff.toMillis() * Math.pow(BACKOFF_FACTOR, failures - 1))));
  }

  @Override
  public void close() {}
}
