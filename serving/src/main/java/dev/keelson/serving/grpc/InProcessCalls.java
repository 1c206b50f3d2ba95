package dev.keelson.serving.grpc;

import dev.keelson.serving.grpc.message.WireMessage;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Calls the services of this process without a connection. Immutable. */
public final class InProcessCalls {
  private final Services services;
  private final CallMetrics metrics;
  private final LongSupplier nanos;

  /** {@code nanos} is a monotonic clock for the metrics. */
  public InProcessCalls(List<ServerServiceDefinition> services, CallMetrics metrics, LongSupplier nanos) {
    this.services = new Services(services);
    this.metrics = metrics;
    this.nanos = nanos;
  }

  /** Creates an instance without metrics, for services whose own clients' calls are already counted. */
  public static InProcessCalls withoutMetrics(List<ServerServiceDefinition> services) {
    return new InProcessCalls(services, CallMetrics.NONE, () -> 0);
  }

  /** The method of a path such as {@code /etcdserverpb.KV/Range}. */
  public Optional<ServerMethodDefinition<?, ?>> method(String path) {
    return Optional.ofNullable(services.method(path));
  }

  /** Begins a call; requests follow. */
  public <Q, R> InProcessCall<Q, R> start(
      ServerMethodDefinition<Q, R> method, Metadata headers, Attributes attributes, InProcessCall.Caller caller) {
    var call = new InProcessCall<>(method.getMethodDescriptor(), attributes, metrics, nanos, caller);
    call.start(method.getServerCallHandler(), headers);
    return call;
  }

  /** Begins a call, given only the method's descriptor. */
  public InProcessCall<?, ?> start(
      MethodDescriptor<?, ?> method, Metadata headers, Attributes attributes, InProcessCall.Caller caller) {
    var definition = services.method('/' + method.getFullMethodName());
    if (definition == null) {
      throw new IllegalArgumentException("method " + method.getFullMethodName() + " is not served in this process");
    }
    return start(definition, headers, attributes, caller);
  }

  /** Makes a unary call. The future fails with the call's error status. */
  public <Q, A> CompletableFuture<A> callUnary(
      MethodDescriptor<Q, A> method, Q request, Metadata headers, Attributes attributes) {
    var result = new CompletableFuture<A>();
    var call = start(method, headers, attributes, new InProcessCall.Caller() {
      private @Nullable A response;

      @Override
      public void onResponse(InProcessCall<?, ?> from, WireMessage message) {
        response = method.parseResponse(new ByteArrayInputStream(bytes(message)));
      }

      @Override
      public void ended(Status status) {
        var last = response;
        if (status.isOk() && last != null) {
          result.complete(last);
        } else {
          result.completeExceptionally(status.asRuntimeException());
        }
      }
    });
    call.sendObject(request);
    call.halfClose();
    return result;
  }

  /** Reads a whole message and closes it. May block on disk if it is {@link WireMessage.Chunked}. */
  public static byte[] bytes(WireMessage message) {
    ByteBuf all = Unpooled.buffer((int) message.wireSize());
    switch (message) {
      case WireMessage.Whole whole -> whole.writeTo(all);
      case WireMessage.Chunked chunks -> {
        try (chunks) {
          while (all.readableBytes() < message.wireSize()) {
            chunks.writeNext(all);
          }
        }
      }
    }
    return ByteBufUtil.getBytes(all, 0, all.readableBytes(), false);
  }

  /** Casts a request to the method's type. The marshaller has checked it. */
  static <Q> Q cast(MethodDescriptor<Q, ?> method, Object request) {
    if (method.getRequestMarshaller() instanceof PrototypeMarshaller<Q> marshaller) {
      return marshaller.getMessageClass().cast(request);
    }
    throw new IllegalStateException(method.getFullMethodName() + " was not generated from a .proto file");
  }
}
