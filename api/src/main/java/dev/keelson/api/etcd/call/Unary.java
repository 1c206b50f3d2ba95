package dev.keelson.api.etcd.call;

import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.serving.grpc.message.WireMarshaller;
import dev.keelson.serving.grpc.message.WireMessage;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Creates gRPC methods from {@link UnaryHandler}s. */
public final class Unary {
  private Unary() {}

  public static <Q, A> ServerMethodDefinition<Q, A> method(MethodDescriptor<Q, A> descriptor,
      UnaryHandler<Q, A> handler) {
    return ServerMethodDefinition.create(descriptor, (call, _) -> {
      call.request(2); // one message, and space to notice a second one
      return new OneRequest<>(call, handler);
    });
  }

  /** Creates a method whose responses serialize themselves. */
  public static <Q> ServerMethodDefinition<Q, WireMessage> wire(
      MethodDescriptor<Q, ?> descriptor, UnaryHandler<Q, WireMessage> handler) {
    return method(descriptor.toBuilder(descriptor.getRequestMarshaller(), WireMarshaller.INSTANCE).build(), handler);
  }

  /** Returns a failed future, with which a handler rejects a request. */
  public static <A> CompletableFuture<A> refused(EtcdError error) {
    return CompletableFuture.failedFuture(error.exception());
  }

  private static final class OneRequest<Q, A> extends ServerCall.Listener<Q> {
    private final ServerCall<Q, A> call;
    private final UnaryHandler<Q, A> handler;
    private @Nullable Q request;

    OneRequest(ServerCall<Q, A> call, UnaryHandler<Q, A> handler) {
      this.call = call;
      this.handler = handler;
    }

    @Override
    public void onMessage(Q message) {
      if (request != null) {
        call.close(Status.INTERNAL.withDescription("Too many requests"), new Metadata());
        return;
      }
      request = message;
    }

    @Override
    public void onHalfClose() {
      Q received = request;
      if (received == null) {
        call.close(Status.INTERNAL.withDescription("Half-closed without a request"), new Metadata());
        return;
      }
      CompletableFuture<A> response;
      try {
        response = handler.handle(received);
      } catch (RuntimeException thrown) {
        call.close(Errors.status(thrown), new Metadata());
        return;
      }
      var _ = response.whenComplete(this::send);
    }

    private void send(@Nullable A response, @Nullable Throwable failure) {
      if (call.isCancelled()) {
        discard(response);
        return;
      }
      if (response == null) {
        Throwable why = failure == null ? new IllegalStateException("the handler returned no response") : failure;
        call.close(Errors.status(why), new Metadata());
        return;
      }
      call.sendHeaders(new Metadata());
      call.sendMessage(response);
      call.close(Status.OK, new Metadata());
    }

    private void discard(@Nullable A response) {
      if (response instanceof WireMessage.Chunked chunks) {
        chunks.close();
      }
    }
  }
}
