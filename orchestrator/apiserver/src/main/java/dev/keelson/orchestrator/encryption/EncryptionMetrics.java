package dev.keelson.orchestrator.encryption;

import dev.keelson.serving.metrics.Durations;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.Family.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;

/** The encryption metrics, with kube-apiserver's names, labels and buckets. Thread-safe. */
final class EncryptionMetrics {
  private static final List<Double> TRANSFORMATION_BOUNDS = doubling(5e-6, 25);
  private static final List<Double> KMS_BOUNDS = doubling(1e-4, 20);

  private final InstantSource clock;
  private final Map<Map<String, String>, Double> operations = new ConcurrentHashMap<>();
  private final Map<Map<String, String>, Durations> durations = new ConcurrentHashMap<>();
  private final Map<Map<String, String>, Durations> kmsCalls = new ConcurrentHashMap<>();
  private final Map<Map<String, String>, Double> cacheSizes = new ConcurrentHashMap<>();
  private final Map<Map<String, String>, Double> reloads = new ConcurrentHashMap<>();
  private final Map<Map<String, String>, Double> reloadTimes = new ConcurrentHashMap<>();
  private final LongAdder cacheMisses = new LongAdder();

  EncryptionMetrics(InstantSource clock) {
    this.clock = clock;
  }

  /** Counts and times one transformation; {@code type} is from_storage or to_storage. */
  <T> T measure(String resource, String type, Prefix prefix, Supplier<T> transformation) {
    var start = clock.instant();
    var status = "Unknown";
    try {
      var result = transformation.get();
      status = "OK";
      add(durations, Map.of("transformation_type", type, "transformer_prefix", prefix.label()), TRANSFORMATION_BOUNDS,
          start);
      return result;
    } finally {
      operations.merge(Map.of("resource", resource, "status", status, "transformation_type", type,
          "transformer_prefix", prefix.label()), 1.0, Double::sum);
    }
  }

  Consumer<String> kmsCall(String provider, String method) {
    var start = clock.instant();
    return status -> add(kmsCalls,
        Map.of("provider_name", provider, "method_name", method, "grpc_status_code", status), KMS_BOUNDS, start);
  }

  private void add(
      Map<Map<String, String>, Durations> series, Map<String, String> labels, List<Double> bounds, Instant start) {
    series.computeIfAbsent(labels, _ -> new Durations(bounds)).add(Duration.between(start, clock.instant()).abs());
  }

  void cacheMiss() {
    cacheMisses.increment();
  }

  void cacheSize(String provider, int seeds) {
    cacheSizes.put(Map.of("provider_name", provider), (double) seeds);
  }

  void reloaded(boolean succeeded) {
    var labels = Map.of("status", succeeded ? "success" : "failure");
    reloads.merge(labels, 1.0, Double::sum);
    reloadTimes.put(labels, (double) clock.instant().getEpochSecond());
  }

  List<Family> families() {
    return List.of(
        Family.labelled("apiserver_storage_transformation_operations_total", Kind.COUNTER,
            "[ALPHA] Values that were encrypted or decrypted, by resource, provider and result.", () -> operations),
        Family.durations("apiserver_storage_transformation_duration_seconds",
            "[ALPHA] Time to encrypt or decrypt one value.", () -> durations),
        Family.counter("apiserver_storage_envelope_transformation_cache_misses_total",
            "[ALPHA] Reads for which a KMS plugin had to decrypt the seed.", cacheMisses::doubleValue),
        Family.durations("apiserver_envelope_encryption_kms_operations_latency_seconds",
            "[ALPHA] Duration of calls to KMS plugins, by method and gRPC status.", () -> kmsCalls),
        Family.labelled("apiserver_envelope_encryption_dek_source_cache_size", Kind.GAUGE,
            "[ALPHA] Decrypted seeds in memory.", () -> cacheSizes),
        Family.labelled("apiserver_encryption_config_controller_automatic_reloads_total", Kind.COUNTER,
            "[ALPHA] Reloads of the encryption configuration, by result.", () -> reloads),
        Family.labelled("apiserver_encryption_config_controller_automatic_reload_last_timestamp_seconds", Kind.GAUGE,
            "[ALPHA] Time of the last reload of the encryption configuration, by result.", () -> reloadTimes));
  }

  private static List<Double> doubling(double first, int count) {
    return DoubleStream.iterate(first, bound -> bound * 2).limit(count).boxed().toList();
  }
}
