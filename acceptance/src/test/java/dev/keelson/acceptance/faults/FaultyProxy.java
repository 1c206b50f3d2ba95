package dev.keelson.acceptance.faults;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Stands between clients and members, and has a fault that no server should have. A nemesis that does not find it
 * would not find it in a server either. Any thread.
 *
 * @param asked what a member gets instead of a request
 * @param answered what a client gets instead of an answer: one or more for each
 */
record FaultyProxy(UnaryOperator<Object> asked, Function<Object, List<Object>> answered) implements ClientInterceptor {
  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<A> listener, Metadata headers) {
        super.start(new SimpleForwardingClientCallListener<>(listener) {
          @Override
          public void onMessage(A message) {
            answered.apply(message).forEach(instead -> super.onMessage(same(message, instead)));
          }
        }, headers);
      }

      @Override
      public void sendMessage(Q message) {
        super.sendMessage(same(message, asked.apply(message)));
      }
    };
  }

  @SuppressWarnings("unchecked") // the class is compared
  private static <T> T same(T one, Object instead) {
    if (one.getClass() != instead.getClass()) {
      throw new IllegalStateException("a lie of another kind: " + instead);
    }
    return (T) instead;
  }
}
