package dev.keelson.api.etcd.client;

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
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** One connection for each endpoint. Calls take turns among those that are connected. Any thread. */
public final class MemberChannels extends Channel implements AutoCloseable {
  public static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
  /** gRPC's own backoff grows to two minutes, for which a member that has returned would stay unused. */
  private static final Duration RECONNECT_INTERVAL = Duration.ofSeconds(1);

  private final List<ManagedChannel> channels;
  private final SystemTime time = SystemTime.CLOCK;
  private final AtomicInteger turn = new AtomicInteger();
  private final AtomicLong reconnectedNanos = new AtomicLong(time.monotonicNanos());

  private MemberChannels(List<ManagedChannel> channels) {
    this.channels = channels;
  }

  /** Callbacks of calls run on gRPC's event loops, and must not block. Fails if a TLS file cannot be used. */
  public static MemberChannels open(RemoteSettings remote, int receiveBytesMax) throws IOException {
    var tls = new ClientTls(remote.security());
    return new MemberChannels(remote.endpoints().stream().map(url -> {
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
    }).toList());
  }

  /** Blocks until an endpoint is connected or the time is over. The next call reports a failure. */
  public void awaitConnection(Duration timeout) {
    long deadline = time.monotonicNanos() + timeout.toNanos();
    reconnect();
    while (true) {
      var states = channels.stream().map(channel -> channel.getState(true)).toList();
      if (states.contains(ConnectivityState.READY)) {
        return;
      }
      var changed = new CountDownLatch(1);
      for (int i = 0; i < states.size(); i++) {
        channels.get(i).notifyWhenStateChanged(states.get(i), changed::countDown);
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
    var connected = channels.stream().filter(channel -> channel.getState(true) == ConnectivityState.READY).toList();
    if (connected.size() < channels.size()) {
      reconnect();
    }
    var usable = connected.isEmpty() ? notFailed() : connected;
    return usable.get(Math.floorMod(turn.getAndIncrement(), usable.size())).newCall(method, options);
  }

  private List<ManagedChannel> notFailed() {
    var connecting = channels.stream()
        .filter(channel -> channel.getState(false) != ConnectivityState.TRANSIENT_FAILURE).toList();
    return connecting.isEmpty() ? channels : connecting;
  }

  private void reconnect() {
    long last = reconnectedNanos.get();
    long now = time.monotonicNanos();
    if (now - last > RECONNECT_INTERVAL.toNanos() && reconnectedNanos.compareAndSet(last, now)) {
      channels.forEach(ManagedChannel::resetConnectBackoff);
    }
  }

  /** The description of a status, with its cause: for a failed connection, gRPC only says "io exception". */
  public static String reason(Status status) {
    Throwable cause = status.getCause();
    return cause == null ? String.valueOf(status.getDescription()) : status.getDescription() + ": " + Causes.of(cause);
  }

  @Override
  public String authority() {
    return channels.getFirst().authority();
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
  }
}
