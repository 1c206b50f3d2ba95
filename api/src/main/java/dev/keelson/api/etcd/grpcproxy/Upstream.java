package dev.keelson.api.etcd.grpcproxy;

import dev.keelson.api.etcd.client.MemberChannels;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Calls to the members on behalf of a client. */
final class Upstream {
  static final Metadata.Key<String> HAS_LEADER = key("hasleader");
  private static final Metadata.Key<String> AUTHORIZATION = key("authorization");
  private static final List<Metadata.Key<String>> FORWARDED =
      List.of(MemberChannels.TOKEN, AUTHORIZATION, HAS_LEADER, key("client-api-version"));

  private Upstream() {}

  /** Returns a copy of the headers that members interpret. */
  static Metadata headers(Metadata clientHeaders) {
    var headers = new Metadata();
    headers.merge(clientHeaders, Set.copyOf(FORWARDED));
    return headers;
  }

  /** Returns a cache key that is equal only for calls that a member attributes to the same user. */
  static String credentials(Metadata headers) {
    return Stream.of(MemberChannels.TOKEN, AUTHORIZATION)
        .map(name -> Optional.ofNullable(headers.get(name)).map(value -> "=" + value).orElse(""))
        .collect(Collectors.joining("\n"));
  }

  /** Makes a unary call, with the deadline and the cancellation of the current gRPC context. */
  static <Q, A> CompletableFuture<A> call(Channel members, MethodDescriptor<Q, A> method, Metadata headers, Q request) {
    return call(members, method, headers, request, CallOptions.DEFAULT);
  }

  static <Q, A> CompletableFuture<A> call(
      Channel members, MethodDescriptor<Q, A> method, Metadata headers, Q request, CallOptions options) {
    var response = new CompletableFuture<A>();
    var call = members.newCall(method, options);
    call.start(new ClientCall.Listener<>() {
      private @Nullable A message;

      @Override
      public void onMessage(A received) {
        message = received;
      }

      @Override
      public void onClose(Status status, Metadata trailers) {
        if (status.isOk() && message != null) {
          response.complete(message);
        } else {
          response.completeExceptionally(forClient(
              status.isOk() ? Status.INTERNAL.withDescription("the member sent no response") : status).asException());
        }
      }
    }, headers(headers));
    call.request(1);
    call.sendMessage(request);
    call.halfClose();
    return response;
  }

  /** Passes a member's status unchanged, and prefixes errors that arose in the proxy with "grpc-proxy". */
  static Status forClient(Status status) {
    if (status.getCode() == Status.Code.RESOURCE_EXHAUSTED
        && String.valueOf(status.getDescription()).contains("exceeds maximum size")) {
      return status.withDescription("grpc-proxy: " + status.getDescription()
          + "; use a limit or RangeStream, or raise the proxy's --max-recv-bytes and KEELSON_HEAP");
    }
    return status.getCause() == null ? status : status.withDescription("grpc-proxy: " + MemberChannels.reason(status));
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }
}
