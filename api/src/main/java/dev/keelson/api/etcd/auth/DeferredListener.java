package dev.keelson.api.etcd.auth;

import dev.keelson.api.etcd.answer.Errors;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.SynchronizationContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Queues the events of a call until its service may start, and then passes them on. Thread-safe. */
final class DeferredListener<Q> extends ServerCall.Listener<Q> {
  private final SynchronizationContext events;
  /** This list and {@link #service} are accessed only within {@link #events}. */
  private final List<Consumer<ServerCall.Listener<Q>>> queued = new ArrayList<>();
  private ServerCall.@Nullable Listener<Q> service;

  DeferredListener(ServerCall<Q, ?> call) {
    events = new SynchronizationContext((_, failure) -> call.close(Errors.status(failure), new Metadata()));
  }

  /** Starts the service and replays the queued events. Must be called only once. */
  void begin(Supplier<ServerCall.Listener<Q>> start) {
    events.execute(() -> {
      var begun = start.get();
      service = begun;
      queued.forEach(event -> event.accept(begun));
      queued.clear();
    });
  }

  private void notifyListener(Consumer<ServerCall.Listener<Q>> event) {
    events.execute(() -> {
      var to = service;
      if (to == null) {
        queued.add(event);
      } else {
        event.accept(to);
      }
    });
  }

  @Override
  public void onMessage(Q message) {
    notifyListener(to -> to.onMessage(message));
  }

  @Override
  public void onHalfClose() {
    notifyListener(ServerCall.Listener::onHalfClose);
  }

  @Override
  public void onCancel() {
    notifyListener(ServerCall.Listener::onCancel);
  }

  @Override
  public void onComplete() {
    notifyListener(ServerCall.Listener::onComplete);
  }

  @Override
  public void onReady() {
    notifyListener(ServerCall.Listener::onReady);
  }
}
