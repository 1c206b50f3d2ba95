package dev.keelson.api.etcd.call;

import dev.keelson.api.etcd.answer.EtcdError;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.function.BooleanSupplier;

/** Rejects calls that require a leader ({@code hasleader: true}) while this member knows none. */
public final class LeaderRequired implements ServerInterceptor {
  private static final Metadata.Key<String> HAS_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  private final BooleanSupplier leaderKnown;

  public LeaderRequired(BooleanSupplier leaderKnown) {
    this.leaderKnown = leaderKnown;
  }

  /** Whether the call requires a leader. */
  static boolean isRequested(Metadata headers) {
    return "true".equals(headers.get(HAS_LEADER));
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    if (isRequested(headers) && !leaderKnown.getAsBoolean()) {
      call.close(EtcdError.NO_LEADER.status(), new Metadata());
      return new ServerCall.Listener<>() {};
    }
    return next.startCall(call, headers);
  }
}
