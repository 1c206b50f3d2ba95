package dev.keelson.bench.measure;

import dev.keelson.base.time.Time;
import dev.keelson.bench.wire.Connections;
import dev.keelson.bench.wire.TlsFiles;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The servers under load. {@code tls} has the certificates for gRPC connections. */
public record Target(List<InetSocketAddress> endpoints, Supplier<Usage> usage, Time time, Optional<TlsFiles> tls) {
  public Target {
    endpoints = List.copyOf(endpoints);
  }

  public Target(List<InetSocketAddress> endpoints, Supplier<Usage> usage, Time time) {
    this(endpoints, usage, time, Optional.empty());
  }

  public Connections connect(int count) {
    return Connections.open(endpoints, count, tls);
  }
}
