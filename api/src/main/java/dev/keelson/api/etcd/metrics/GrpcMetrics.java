package dev.keelson.api.etcd.metrics;

import dev.keelson.base.meter.Histogram;
import dev.keelson.base.meter.Timings;
import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.Sample;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts calls like go-grpc-prometheus: all series of known methods exist from the start, at 0. Thread-safe. */
public final class GrpcMetrics implements CallMetrics {
  /** The default buckets of Prometheus' Go library. */
  private static final List<Double> HANDLING_BOUNDS_SECONDS =
      List.of(0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0);

  private final LongAdder receivedBytes = new LongAdder();
  private final LongAdder sentBytes = new LongAdder();
  private final Map<String, Series> series = new ConcurrentHashMap<>();
  private final boolean handlingTimes;

  /** {@code handlingTimes} enables latency histograms, which add a dozen series per method. */
  public GrpcMetrics(List<ServerServiceDefinition> services, boolean handlingTimes) {
    this.handlingTimes = handlingTimes;
    services.stream()
        .flatMap(service -> service.getMethods().stream())
        .forEach(method -> series(method.getMethodDescriptor()));
  }

  public List<Family> families() {
    var all = new ArrayList<>(counters());
    if (handlingTimes) {
      all.add(Family.histograms(
          "grpc_server_handling_seconds",
          "Histogram of response latency (seconds) of gRPC that had been application-level handled by the server.",
          () -> series.values().stream().collect(Collectors.toMap(Series::labels, Series::handlingTimes))));
    }
    return all;
  }

  private List<Family> counters() {
    return List.of(
        perMethod(
            "grpc_server_started_total",
            "Total number of RPCs started on the server.",
            method -> method.sample(method.started)),
        perMethod(
            "grpc_server_msg_received_total",
            "Total number of RPC stream messages received on the server.",
            method -> method.sample(method.received)),
        perMethod(
            "grpc_server_msg_sent_total",
            "Total number of gRPC stream messages sent by the server.",
            method -> method.sample(method.sent)),
        perMethod(
            "grpc_server_handled_total",
            "Total number of RPCs completed on the server, regardless of success or failure.",
            Series::handledSamples),
        Family.counter(
            "etcd_network_client_grpc_received_bytes_total",
            "The total number of bytes received from grpc clients.",
            receivedBytes::doubleValue),
        Family.counter(
            "etcd_network_client_grpc_sent_bytes_total",
            "The total number of bytes sent to grpc clients.",
            sentBytes::doubleValue));
  }

  @Override
  public void callStarted(MethodDescriptor<?, ?> method) {
    series(method).started.increment();
  }

  @Override
  public void messageReceived(MethodDescriptor<?, ?> method, int bytes) {
    series(method).received.increment();
    receivedBytes.add(bytes);
  }

  @Override
  public void messageSent(MethodDescriptor<?, ?> method, long bytes) {
    series(method).sent.increment();
    sentBytes.add(bytes);
  }

  @Override
  public void callEnded(MethodDescriptor<?, ?> method, Status status, long nanos) {
    var counted = series(method);
    Objects.requireNonNull(counted.handled.get(status.getCode())).increment();
    if (handlingTimes) {
      counted.handling.add(nanos);
    }
  }

  private Series series(MethodDescriptor<?, ?> method) {
    return series.computeIfAbsent(method.getFullMethodName(), _ -> new Series(method));
  }

  private Family perMethod(String name, String help, Function<Series, Stream<Sample>> samples) {
    return new Family(name, Family.Kind.COUNTER, help, () -> series.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .flatMap(entry -> samples.apply(entry.getValue()))
        .toList());
  }

  /** The counters of one method. */
  private static final class Series {
    private final LongAdder started = new LongAdder();
    private final LongAdder received = new LongAdder();
    private final LongAdder sent = new LongAdder();
    private final Map<Status.Code, LongAdder> handled = new EnumMap<>(Status.Code.class);
    private final Timings handling = new Timings(HANDLING_BOUNDS_SECONDS);
    private final Map<String, String> labels;

    Series(MethodDescriptor<?, ?> method) {
      var name = text(method.getBareMethodName());
      var service = text(method.getServiceName());
      var type = type(method.getType());
      labels = Map.of("grpc_method", name, "grpc_service", service, "grpc_type", type);
      for (var code : Status.Code.values()) {
        handled.put(code, new LongAdder());
      }
    }

    Stream<Sample> sample(LongAdder counter) {
      return Stream.of(Sample.of(labels, counter.doubleValue()));
    }

    Stream<Sample> handledSamples() {
      return handled.entrySet().stream().map(entry -> {
        var withCode = new HashMap<>(labels);
        withCode.put("grpc_code", GoCode.name(entry.getKey()));
        return Sample.of(withCode, entry.getValue().doubleValue());
      });
    }

    Map<String, String> labels() {
      return labels;
    }

    Histogram handlingTimes() {
      return handling.histogram();
    }

    private static String text(@Nullable String part) {
      return part == null ? "" : part;
    }

    private static String type(MethodType type) {
      return switch (type) {
        case UNARY -> "unary";
        case CLIENT_STREAMING -> "client_stream";
        case SERVER_STREAMING -> "server_stream";
        case BIDI_STREAMING, UNKNOWN -> "bidi_stream";
      };
    }
  }
}
