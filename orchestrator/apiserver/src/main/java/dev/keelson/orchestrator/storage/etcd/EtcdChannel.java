package dev.keelson.orchestrator.storage.etcd;

import dev.keelson.api.proto.etcd.MaintenanceGrpc;
import dev.keelson.api.proto.etcd.StatusRequest;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.storage.Limits;
import dev.keelson.orchestrator.storage.StoreRefusals;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A gRPC channel that uses all endpoints round-robin, like etcd's client, and skips failing ones. Thread-safe. */
final class EtcdChannel implements AutoCloseable {
  /** kube-apiserver's values. They detect a member that hangs, or a network that drops all packets. */
  private static final Duration KEEPALIVE = Duration.ofSeconds(30);

  private static final Duration KEEPALIVE_TIMEOUT = Duration.ofSeconds(10);

  /** An election takes about a second, or twenty attempts. All attempts share the deadline of one call. */
  private static final Wait RETRIES = Wait.forAttempts(40).every(Duration.ofMillis(50));
  private static final Duration RECONNECT = Duration.ofSeconds(1);

  static {
    NameResolverRegistry.getDefaultRegistry().register(new EndpointResolver.Provider());
  }

  private final ManagedChannel channel;
  private final ExecutorService callbacks;
  private final InstantSource time;
  private final AtomicLong lastReconnect = new AtomicLong();

  private EtcdChannel(ManagedChannel channel, ExecutorService callbacks, InstantSource time) {
    this.channel = channel;
    this.callbacks = callbacks;
    this.time = time;
  }

  static EtcdChannel open(EtcdEndpoints endpoints, InstantSource time) throws IOException {
    ExecutorService callbacks = Threads.executor("etcd-callback");
    ManagedChannel channel = Grpc.newChannelBuilder(EndpointResolver.target(endpoints), endpoints.credentials())
        .executor(callbacks)
        .defaultLoadBalancingPolicy("round_robin")
        .maxInboundMessageSize(Integer.MAX_VALUE)
        .keepAliveTime(KEEPALIVE.toSeconds(), TimeUnit.SECONDS)
        .keepAliveTimeout(KEEPALIVE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .build();
    return new EtcdChannel(channel, callbacks, time);
  }

  /** Makes a call without retries. */
  <Q, A> A callOnce(MethodDescriptor<Q, A> method, Q request) {
    return ClientCalls.blockingUnaryCall(channel, method, withDeadline(), request);
  }

  /** Makes an idempotent call, and retries it after transient errors. */
  <Q, A> A callWithRetries(MethodDescriptor<Q, A> method, Q request) {
    resetBackoffIfFailing();
    CallOptions options = withDeadline();
    try {
      return RETRIES.<A, RuntimeException>retrying(
          failed -> failed instanceof StatusRuntimeException refused && StoreRefusals.isTransient(refused.getStatus()),
          () -> ClientCalls.blockingUnaryCall(channel, method, options, request));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw Status.CANCELLED.withDescription("Thread interrupted").withCause(interrupted).asRuntimeException();
    }
  }

  /** Resets gRPC's connect backoff, which can last two minutes even after the store is back. */
  private void resetBackoffIfFailing() {
    if (channel.getState(false) != ConnectivityState.TRANSIENT_FAILURE) {
      return;
    }
    long now = time.millis();
    long last = lastReconnect.get();
    if (Math.abs(now - last) >= RECONNECT.toMillis() && lastReconnect.compareAndSet(last, now)) {
      channel.resetConnectBackoff();
    }
  }

  /** Creates a streaming call without a deadline. */
  <Q, A> ClientCall<Q, A> stream(MethodDescriptor<Q, A> method) {
    return channel.newCall(method, CallOptions.DEFAULT.withWaitForReady());
  }

  /** Checks the version of only one member; versions differ only during an upgrade. */
  boolean confirmsProgress() {
    String version = callWithRetries(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance())
        .getVersion();
    return EtcdVersion.parse(version).map(EtcdVersion::confirmsProgress).orElse(false);
  }

  @Override
  public void close() {
    channel.shutdownNow();
    callbacks.close();
  }

  private static CallOptions withDeadline() {
    return CallOptions.DEFAULT.withWaitForReady()
        .withDeadlineAfter(Limits.CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }
}
