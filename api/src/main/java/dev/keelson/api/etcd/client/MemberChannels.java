package dev.keelson.api.etcd.client;

import static java.util.Objects.requireNonNullElseGet;

import dev.keelson.api.etcd.config.RemoteSettings;
import dev.keelson.api.etcd.tls.ClientTls;
import dev.keelson.base.Causes;
import dev.keelson.base.time.SystemTime;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A gRPC channel that spreads calls round-robin over the connected endpoints, one connection each. Thread-safe. */
public final class MemberChannels extends Channel implements AutoCloseable {
  public static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
  /** gRPC's own backoff grows to two minutes, during which a recovered member would stay unused. */
  private static final Duration RECONNECT_INTERVAL = Duration.ofSeconds(1);

  private final RemoteSettings remote;
  private final ClientTls tls;
  private final int receiveBytesMax;
  private final SystemTime time = SystemTime.CLOCK;
  private final AtomicInteger nextIndex = new AtomicInteger();
  private final AtomicLong reconnectedNanos = new AtomicLong(time.monotonicNanos());
  private volatile Map<URI, ManagedChannel> byEndpoint = Map.of();
  /** The channels of the endpoints that the last change has removed. */
  private List<ManagedChannel> retired = List.of();
  private boolean closed;

  private MemberChannels(RemoteSettings remote, ClientTls tls, int receiveBytesMax) {
    this.remote = remote;
    this.tls = tls;
    this.receiveBytesMax = receiveBytesMax;
  }

  /** Callbacks of calls run on gRPC's event loops, and must not block. Fails if a TLS file cannot be used. */
  public static MemberChannels open(RemoteSettings remote, int receiveBytesMax) throws IOException {
    var opened = new MemberChannels(remote, new ClientTls(remote.security()), receiveBytesMax);
    opened.setEndpoints(remote.endpoints());
    return opened;
  }

  public List<URI> endpoints() {
    return List.copyOf(byEndpoint.keySet());
  }

  /** Whether all endpoints that it was opened with have TLS. */
  public boolean isAlwaysSecure() {
    return remote.endpoints().stream().allMatch(url -> url.getScheme().equals("https"));
  }

  /** Sends new calls to these endpoints, which must not be empty. Open calls to other endpoints continue. */
  public synchronized void setEndpoints(List<URI> endpoints) {
    if (closed) {
      return;
    }
    var former = new HashMap<>(byEndpoint);
    var next = new LinkedHashMap<URI, ManagedChannel>();
    for (var url : new LinkedHashSet<>(endpoints)) {
      next.put(url, requireNonNullElseGet(former.remove(url), () -> connect(url)));
    }
    byEndpoint = next;
    retired.forEach(ManagedChannel::shutdown);
    retired = List.copyOf(former.values());
    // This closes their connections too, but accepts a call that has just chosen one of them.
    retired.forEach(ManagedChannel::enterIdle);
  }

  private List<ManagedChannel> channels() {
    return List.copyOf(byEndpoint.values());
  }

  private ManagedChannel connect(URI url) {
    var credentials = url.getScheme().equals("https") ? tls.credentials() : InsecureChannelCredentials.create();
    var builder = Grpc.newChannelBuilder("dns:///" + url.getAuthority().replace("[", "%5B").replace("]", "%5D"),
        credentials).directExecutor().disableRetry().disableServiceConfigLookUp()
        .maxInboundMessageSize(receiveBytesMax);
    if (!remote.security().serverName().isEmpty()) {
      builder.overrideAuthority(remote.security().serverName());
    }
    if (remote.keepAliveTime().isPositive()) {
      builder.keepAliveTime(remote.keepAliveTime().toNanos(), TimeUnit.NANOSECONDS)
          .keepAliveTimeout(remote.keepAliveTimeout().toNanos(), TimeUnit.NANOSECONDS)
          .keepAliveWithoutCalls(remote.keepAliveWithoutCalls());
    }
    return builder.build();
  }

  /** Blocks until an endpoint is connected or the time is over. The next call reports a failure. */
  public void awaitConnection(Duration timeout) {
    long deadline = time.monotonicNanos() + timeout.toNanos();
    reconnect();
    while (true) {
      var all = channels();
      var states = all.stream().map(channel -> channel.getState(true)).toList();
      if (states.contains(ConnectivityState.READY)) {
        return;
      }
      var changed = new CountDownLatch(1);
      for (int i = 0; i < states.size(); i++) {
        all.get(i).notifyWhenStateChanged(states.get(i), changed::countDown);
      }
      try {
        if (!changed.await(deadline - time.monotonicNanos(), TimeUnit.NANOSECONDS)) {
          return;
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  @Override
  public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
    var all = channels();
    var connected = all.stream().filter(channel -> channel.getState(true) == ConnectivityState.READY).toList();
    if (connected.size() < all.size()) {
      reconnect();
    }
    var usable = connected.isEmpty() ? notFailed(all) : connected;
    return usable.get(Math.floorMod(nextIndex.getAndIncrement(), usable.size())).newCall(method, options);
  }

  private static List<ManagedChannel> notFailed(List<ManagedChannel> all) {
    var connecting = all.stream()
        .filter(channel -> channel.getState(false) != ConnectivityState.TRANSIENT_FAILURE).toList();
    return connecting.isEmpty() ? all : connecting;
  }

  private void reconnect() {
    long last = reconnectedNanos.get();
    long now = time.monotonicNanos();
    if (now - last > RECONNECT_INTERVAL.toNanos() && reconnectedNanos.compareAndSet(last, now)) {
      channels().forEach(ManagedChannel::resetConnectBackoff);
    }
  }

  /** Returns the description of a status, with its cause: for a failed connection, gRPC only says "io exception". */
  public static String reason(Status status) {
    Throwable cause = status.getCause();
    return cause == null ? String.valueOf(status.getDescription()) : status.getDescription() + ": " + Causes.of(cause);
  }

  @Override
  public String authority() {
    return channels().getFirst().authority();
  }

  @Override
  public synchronized void close() {
    closed = true;
    channels().forEach(ManagedChannel::shutdownNow);
    retired.forEach(ManagedChannel::shutdownNow);
  }
}
