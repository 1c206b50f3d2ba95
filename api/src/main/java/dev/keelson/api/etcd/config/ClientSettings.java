package dev.keelson.api.etcd.config;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Settings for client connections.
 *
 * @param places the TCP addresses to listen on
 * @param metricsPlaces separate addresses for metrics and health; may be empty
 * @param sockets the Unix sockets to listen on
 * @param quotaBytes the flag's value: 0 = default, negative = none
 */
public record ClientSettings(
    List<TcpAddress> places,
    List<TcpAddress> metricsPlaces,
    Sockets sockets,
    TlsSettings tls,
    int requestBytesMax,
    int txnOpsMax,
    long concurrentStreamsMax,
    KeepAlive keepAlive,
    CorsSettings pages,
    long quotaBytes) {
  /** The Unix sockets for clients and for metrics. */
  public record Sockets(List<UnixSocket> clients, List<UnixSocket> metrics) {
    public Sockets {
      clients = List.copyOf(clients);
      metrics = List.copyOf(metrics);
    }
  }

  /** The {@code --grpc-keepalive-...} settings. */
  public record KeepAlive(Duration intervalMin, Duration interval, Duration timeout) {}

  /** The values of {@code --cors} and {@code --host-whitelist}; {@code *} means all. Empty if the flag is unset. */
  public record CorsSettings(Set<String> origins, Set<String> hosts) {
    public CorsSettings {
      origins = Set.copyOf(origins);
      hosts = Set.copyOf(hosts);
    }
  }

  private static final String HTTP_URLS = "listen-client-http-urls";

  /** gRPC needs the size of a message, and its frame, in an int. */
  private static final int REQUEST_BYTES_MAX = 1 << 30;

  public ClientSettings {
    places = List.copyOf(places);
    metricsPlaces = List.copyOf(metricsPlaces);
  }

  static ClientSettings read(FlagValues values) throws ConfigException {
    TlsSettings tls = TlsSettings.forClients(values);
    return new ClientSettings(
        concat(Urls.bindable(values, "listen-client-urls", tls), Urls.bindable(values, HTTP_URLS, tls)),
        Urls.bindable(values, "listen-metrics-urls", tls),
        new Sockets(
            concat(Urls.sockets(values, "listen-client-urls", tls), Urls.sockets(values, HTTP_URLS, tls)),
            Urls.sockets(values, "listen-metrics-urls", tls)),
        tls,
        (int) values.number("max-request-bytes", 1, REQUEST_BYTES_MAX),
        (int) values.number("max-txn-ops", 1, Integer.MAX_VALUE),
        values.number("max-concurrent-streams", 1, 0xffff_ffffL),
        new KeepAlive(
            values.duration("grpc-keepalive-min-time"),
            values.duration("grpc-keepalive-interval"),
            values.duration("grpc-keepalive-timeout")),
        new CorsSettings(given(values, "cors"), given(values, "host-whitelist")),
        values.number("quota-backend-bytes", Long.MIN_VALUE, Long.MAX_VALUE));
  }

  private static Set<String> given(FlagValues values, String flag) {
    return values.isGiven(flag) ? Set.copyOf(values.list(flag)) : Set.of();
  }

  /** With separate HTTP URLs, etcd serves only gRPC on the client URLs. Here, every URL serves both. */
  private static <T> List<T> concat(List<T> clients, List<T> http) {
    return Stream.concat(clients.stream(), http.stream()).toList();
  }
}
