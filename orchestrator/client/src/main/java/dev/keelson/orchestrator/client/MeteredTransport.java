package dev.keelson.orchestrator.client;

import dev.keelson.orchestrator.metrics.ClientMetrics;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Counts and times the requests of another transport. Thread-safe. */
public final class MeteredTransport implements Transport {
  private final Transport transport;
  private final ClientMetrics metrics;
  private final InstantSource clock;

  public MeteredTransport(Transport transport, ClientMetrics metrics, InstantSource clock) {
    this.transport = transport;
    this.metrics = metrics;
    this.clock = clock;
  }

  @Override
  public Response send(Request request) {
    return measure(request, transport::send, Response::status);
  }

  @Override
  public StreamingResponse open(Request request) {
    return measure(request, transport::open, StreamingResponse::status);
  }

  private <T> T measure(Request request, Function<Request, T> exchange, ToIntFunction<T> statusOf) {
    var began = clock.instant();
    int status = ClientMetrics.FAILED;
    try {
      var response = exchange.apply(request);
      status = statusOf.applyAsInt(response);
      return response;
    } finally {
      metrics.recordRequest(request.method(), status, Duration.between(began, clock.instant()));
    }
  }
}
