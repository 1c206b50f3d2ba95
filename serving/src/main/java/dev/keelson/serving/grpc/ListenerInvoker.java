package dev.keelson.serving.grpc;

import io.grpc.Context;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Invokes a service's listener in the call's context, on the event loop. An exception aborts the call. */
final class ListenerInvoker<Q> {
  private static final Logger LOG = LoggerFactory.getLogger(ListenerInvoker.class);

  private final Context context;
  private final String method;
  private final Consumer<Status> abort;
  private ServerCall.@Nullable Listener<Q> listener;

  ListenerInvoker(Context context, String method, Consumer<Status> abort) {
    this.context = context;
    this.method = method;
    this.abort = abort;
  }

  void start(Supplier<ServerCall.Listener<Q>> call) {
    inContext(() -> {
      var started = call.get();
      listener = started;
      started.onReady();
    });
  }

  /** Does nothing when the call has not been started. */
  void notifyListener(Consumer<ServerCall.Listener<Q>> event) {
    var to = listener;
    if (to != null) {
      inContext(() -> event.accept(to));
    }
  }

  private void inContext(Runnable step) {
    var before = context.attach();
    try {
      step.run();
    } catch (StatusRuntimeException refusal) {
      abort.accept(refusal.getStatus());
    } catch (RuntimeException | Error failure) {
      LOG.error("gRPC call {} failed", method, failure);
      abort.accept(Status.UNKNOWN.withDescription("the server failed to handle the call"));
    } finally {
      context.detach(before);
    }
  }
}
