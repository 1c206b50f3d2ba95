package dev.keelson.agent.runtime.cri;

import dev.keelson.agent.grpc.UnixChannel;
import dev.keelson.agent.metrics.RuntimeMetrics;
import dev.keelson.agent.runtime.cri.proto.RuntimeConfigRequest;
import dev.keelson.agent.runtime.cri.proto.RuntimeConfigResponse;
import dev.keelson.agent.runtime.cri.proto.RuntimeServiceGrpc;
import dev.keelson.agent.runtime.cri.proto.StatusRequest;
import dev.keelson.agent.runtime.cri.proto.StatusResponse;
import dev.keelson.agent.runtime.cri.proto.VersionRequest;
import dev.keelson.agent.runtime.cri.proto.VersionResponse;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A connection to a container runtime, which is opened again when it is lost. Thread-safe. */
public final class Cri implements AutoCloseable {
  /** The default deadline, like kubelet's runtime-request-timeout. */
  static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(2);

  /** Large enough for the container list of a full node, and for the output of commands. */
  private static final int RESPONSE_BYTES_MAX = 16 << 20;

  /**
   * The limit of concurrent throttled calls. Each starts half a dozen programs: a hundred pods at once kept two cores
   * so busy that calls timed out.
   */
  private static final int THROTTLED_MAX = Math.max(4, 2 * Runtime.getRuntime().availableProcessors());

  /** A call that takes longer is stuck, and releases its permit: otherwise a few such pods would hold up all others. */
  private static final Duration PERMIT_TIMEOUT = Duration.ofSeconds(20);

  private final Semaphore permits = new Semaphore(THROTTLED_MAX, true);
  /** Held while waiting for {@link #permits}, so that its queue has at most one of {@link #callLowPriority}. */
  private final ReentrantLock lowPriorityLock = new ReentrantLock(true);
  private final UnixChannel channel;
  private volatile Consumer<String> removals = id -> {};
  private volatile Optional<RuntimeMetrics> metrics = Optional.empty();

  private Cri(Path socket) {
    this.channel = new UnixChannel(socket, RESPONSE_BYTES_MAX);
  }

  /** The runtime need not be running yet: the first call finds out. */
  public static Cri open(Path socket) {
    return new Cri(socket);
  }

  /** From now on, {@code listener} gets the id of each sandbox that the runtime has removed. */
  public void onRemoved(Consumer<String> listener) {
    removals = listener;
  }

  /** From now on, calls are counted and timed. */
  public void reportTo(RuntimeMetrics metrics) {
    this.metrics = Optional.of(metrics);
  }

  public Sandboxes sandboxes() {
    return new Sandboxes(this, removals);
  }

  public Containers containers() {
    return new Containers(this);
  }

  public Images images() {
    return new Images(this);
  }

  public VersionResponse version() throws CriFailure {
    return call(RuntimeServiceGrpc.getVersionMethod(), VersionRequest.getDefaultInstance());
  }

  public StatusResponse status() throws CriFailure {
    return call(RuntimeServiceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
  }

  /** Returns the status with the runtime's own details in {@code info}; for containerd, its configuration as JSON. */
  public StatusResponse verboseStatus() throws CriFailure {
    return call(RuntimeServiceGrpc.getStatusMethod(), StatusRequest.newBuilder().setVerbose(true).build());
  }

  /** Empty if the runtime does not implement the call, as containerd before 2.0. */
  public Optional<RuntimeConfigResponse> runtimeConfig() throws CriFailure {
    try {
      return Optional.of(call(RuntimeServiceGrpc.getRuntimeConfigMethod(), RuntimeConfigRequest.getDefaultInstance()));
    } catch (CriFailure failure) {
      if (failure.isUnimplemented()) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  <Q, A> A call(MethodDescriptor<Q, A> method, Q request) throws CriFailure {
    return call(method, request, DEFAULT_TIMEOUT);
  }

  <Q, A> A call(MethodDescriptor<Q, A> method, Q request, Duration limit) throws CriFailure {
    try {
      Supplier<A> call = () -> channel.call(method, request, limit);
      return metrics.map(each -> each.measure(method.getFullMethodName(), call)).orElseGet(call);
    } catch (StatusRuntimeException refused) {
      throw new CriFailure(refused);
    }
  }

  /** Runs an expensive call once it has a permit. The wait does not count towards its deadline. */
  <Q, A> A callThrottled(MethodDescriptor<Q, A> method, Q request, Duration limit) throws CriFailure {
    permits.acquireUninterruptibly();
    return callWithPermit(method, request, limit);
  }

  /**
   * Like {@link #callThrottled}, for the first step of a pod. Later steps overtake a backlog of these, so that pods
   * become ready one after another, instead of all at the end.
   */
  <Q, A> A callLowPriority(MethodDescriptor<Q, A> method, Q request, Duration limit) throws CriFailure {
    lowPriorityLock.lock();
    try {
      permits.acquireUninterruptibly();
    } finally {
      lowPriorityLock.unlock();
    }
    return callWithPermit(method, request, limit);
  }

  private <Q, A> A callWithPermit(MethodDescriptor<Q, A> method, Q request, Duration limit) throws CriFailure {
    var permitReturned = new CompletableFuture<Boolean>()
        .completeOnTimeout(false, PERMIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    var _ = permitReturned.thenRun(permits::release);
    try {
      return call(method, request, limit);
    } finally {
      permitReturned.complete(true);
    }
  }

  @Override
  public void close() {
    channel.close();
  }
}
