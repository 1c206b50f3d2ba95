package dev.keelson.serving.grpc;

import dev.keelson.serving.grpc.message.EncodedMessage;
import dev.keelson.serving.grpc.message.WireMessage;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.SynchronizationContext;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A gRPC call within this process, used by gateways for other protocols and by services that call other services.
 *
 * <p>Thread-safe. The service receives its events in order, one at a time, on a thread that sends them. Only tasks of
 * {@link #events} use the fields that are not thread-safe themselves.
 */
public final class InProcessCall<Q, R> extends ServerCall<Q, R> {
  private static final Logger LOG = LoggerFactory.getLogger(InProcessCall.class);

  /** Unread response bytes above which the service must wait; the same as on a network stream. */
  private static final int UNREAD_BYTES_MAX = 1 << 20;

  /** Receives the responses and the status, one at a time, on the service's threads. Must not block. */
  public interface Caller {
    /** Receives a response. Close it if it is {@link WireMessage.Chunked}, and call {@link #markRead} to get more. */
    void onResponse(InProcessCall<?, ?> from, WireMessage response);

    void ended(Status status);
  }

  private final MethodDescriptor<Q, R> method;
  private final Attributes attributes;
  private final CallMetrics metrics;
  private final LongSupplier nanos;
  private final Caller caller;
  private final long startedNanos;
  private final SynchronizationContext events = new SynchronizationContext((_, failure) -> fail(failure));
  private final Queue<Q> requests = new ArrayDeque<>();
  private final AtomicLong unreadBytes = new AtomicLong();
  private final AtomicBoolean finished = new AtomicBoolean();

  /** Completes with true when the call ends, or with false at its deadline. */
  private final CompletableFuture<Boolean> inTime = new CompletableFuture<>();

  private @Nullable Listener<Q> listener;
  private @Nullable Runnable whenConsumed;
  private int demand;
  private boolean halfClosed;
  private boolean halfCloseDelivered;

  InProcessCall(
      MethodDescriptor<Q, R> method, Attributes attributes, CallMetrics metrics, LongSupplier nanos, Caller caller) {
    this.method = method;
    this.attributes = attributes;
    this.metrics = metrics;
    this.nanos = nanos;
    this.caller = caller;
    this.startedNanos = nanos.getAsLong();
  }

  void start(ServerCallHandler<Q, R> handler, Metadata headers) {
    metrics.callStarted(method);
    events.execute(() -> {
      listener = handler.startCall(this, headers);
      listener.onReady();
    });
  }

  // ---- from the caller, on any thread

  public void send(Q request) {
    events.execute(() -> {
      requests.add(request);
      deliver();
    });
  }

  /** Runs a task when the service has consumed all requests so far. Callers use it for flow control. */
  public void whenConsumed(Runnable task) {
    events.execute(() -> {
      whenConsumed = task;
      deliver();
    });
  }

  /** Like {@link #send}, for callers that do not know the request type statically. */
  public void sendObject(Object request) {
    send(InProcessCalls.cast(method, request));
  }

  /** No more requests follow. */
  public void halfClose() {
    events.execute(() -> {
      halfClosed = true;
      deliver();
    });
  }

  public void cancel() {
    if (end(Status.CANCELLED)) {
      notifyListener(Listener::onCancel);
    }
  }

  /** Ends the call with DEADLINE_EXCEEDED unless it ends before. Call it at most once, before sending. */
  public void setTimeout(long timeoutNanos) {
    var _ = inTime.completeOnTimeout(false, timeoutNanos, TimeUnit.NANOSECONDS).thenAccept(kept -> {
      if (!kept && end(Timeout.EXCEEDED)) {
        notifyListener(Listener::onCancel);
        caller.ended(Timeout.EXCEEDED);
      }
    });
  }

  /** Runs a task when the call has ended, on either side. */
  public void whenEnded(Runnable task) {
    var _ = inTime.thenRun(task);
  }

  /** Ends the call, and returns false if it had already ended. */
  private boolean end(Status status) {
    if (!finished.compareAndSet(false, true)) {
      return false;
    }
    metrics.callEnded(method, status, nanos.getAsLong() - startedNanos);
    inTime.complete(true);
    return true;
  }

  /** Reports that the client has read this many response bytes, which may make the call ready again. */
  public void markRead(long bytes) {
    long before = unreadBytes.getAndAdd(-bytes);
    if (before >= UNREAD_BYTES_MAX && before - bytes < UNREAD_BYTES_MAX) {
      notifyListener(Listener::onReady);
    }
  }

  private void deliver() {
    var to = listener;
    while (to != null && demand > 0 && !requests.isEmpty() && !finished.get()) {
      demand--;
      to.onMessage(requests.remove());
    }
    var next = whenConsumed;
    if (next != null && requests.isEmpty()) {
      whenConsumed = null;
      next.run();
    }
    if (to != null && halfClosed && !halfCloseDelivered && requests.isEmpty() && !finished.get()) {
      halfCloseDelivered = true;
      to.onHalfClose();
    }
  }

  private void notifyListener(Consumer<Listener<Q>> event) {
    events.execute(() -> {
      var to = listener;
      if (to != null) {
        event.accept(to);
      }
    });
  }

  private void fail(Throwable failure) {
    if (failure instanceof StatusRuntimeException refusal) {
      close(refusal.getStatus(), new Metadata());
      return;
    }
    LOG.error("gRPC call {} failed", method.getFullMethodName(), failure);
    close(Status.UNKNOWN.withDescription("the server failed to handle the call"), new Metadata());
  }

  // ---- from the service, on any thread

  @Override
  public void request(int messages) {
    events.execute(() -> {
      demand += messages;
      deliver();
    });
  }

  /** Drops the headers, because no caller needs them. */
  @Override
  public void sendHeaders(Metadata headers) {}

  @Override
  public void sendMessage(R message) {
    var response = EncodedMessage.of(message, method);
    if (finished.get()) {
      if (response instanceof WireMessage.Chunked chunks) {
        chunks.close();
      }
      return;
    }
    metrics.messageSent(method, response.wireSize());
    unreadBytes.addAndGet(response.wireSize());
    caller.onResponse(this, response);
  }

  @Override
  public void close(Status status, Metadata trailers) {
    if (end(status)) {
      caller.ended(status);
      notifyListener(Listener::onComplete);
    }
  }

  @Override
  public boolean isReady() {
    return !finished.get() && unreadBytes.get() < UNREAD_BYTES_MAX;
  }

  @Override
  public boolean isCancelled() {
    return finished.get();
  }

  @Override
  public MethodDescriptor<Q, R> getMethodDescriptor() {
    return method;
  }

  @Override
  public Attributes getAttributes() {
    return attributes;
  }
}
