package dev.keelson.api.etcd.grpcproxy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.protobuf.ByteString;
import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.client.MemberChannels;
import dev.keelson.api.etcd.page.HttpEndpoint;
import dev.keelson.api.etcd.page.TextResponses;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.http.client.UrlClient;
import dev.keelson.serving.metrics.Registry;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** The HTTP endpoints. As in etcd, {@code /metrics} is a member's, and {@code /proxy/metrics} the proxy's own. */
record ProxyHttpHandler(
    Channel members, Supplier<List<URI>> endpoints, SSLContext tls, Registry registry, Executor blocking)
    implements HttpHandler {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final Duration METRICS_TIMEOUT = Duration.ofSeconds(5);
  private static final int METRICS_BYTES_MAX = 8 << 20;

  @Override
  public void handle(HttpCall call) {
    HttpEndpoint page = switch (call.path()) {
      case "/health", "/proxy/health" -> TextResponses.getOnly(this::health);
      case "/metrics" -> this::memberMetrics;
      case "/proxy/metrics" -> own -> own.respond(200, Registry.CONTENT_TYPE, registry.render());
      default -> TextResponses::notFound;
    };
    try {
      blocking.execute(() -> page.serve(call));
    } catch (StatusRuntimeException overloaded) {
      TextResponses.error(call, 503, "too many requests");
    }
  }

  /** A member that refuses the read for lack of credentials counts as healthy. */
  private void health(HttpCall call) {
    String reason = "";
    try {
      var _ = KVGrpc.newBlockingStub(members).withDeadlineAfter(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
          .range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).setCountOnly(true).build());
    } catch (StatusRuntimeException failed) {
      if (failed.getStatus().getCode() != Status.Code.PERMISSION_DENIED
          && !EtcdError.USER_EMPTY.text().equals(failed.getStatus().getDescription())) {
        reason = "GET ERROR:" + MemberChannels.reason(failed.getStatus());
      }
    }
    String body = JsonNodeFactory.instance.objectNode()
        .put("health", Boolean.toString(reason.isEmpty())).put("reason", reason).toString();
    if (reason.isEmpty()) {
      TextResponses.ok(call, body);
    } else {
      TextResponses.error(call, 503, body);
    }
  }

  /** Serves the metrics of the first endpoint that responds, so that successive scrapes see the same counters. */
  private void memberMetrics(HttpCall call) {
    var failures = new StringJoiner("; ");
    for (URI endpoint : endpoints.get()) {
      try {
        call.respond(200, Registry.CONTENT_TYPE, fetch(endpoint.resolve("/metrics")));
        return;
      } catch (IOException failed) {
        failures.add(endpoint + ": " + failed.getMessage());
      }
    }
    TextResponses.error(call, 502, "failed to get the metrics of a member: " + failures);
  }

  private byte[] fetch(URI url) throws IOException {
    try (var body = new UrlClient(Optional.of(tls), Proxy.NO_PROXY, TIMEOUT, METRICS_TIMEOUT).get(url)) {
      return body.readNBytes(METRICS_BYTES_MAX);
    }
  }
}
