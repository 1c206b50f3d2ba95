package dev.keelson.serving.grpc;

import dev.keelson.serving.http.h2.Stream;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Grpc;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** What the application sees of a call besides its messages: the deadline that the client requested, and the client. */
final class CallContext {
  private CallContext() {}

  static Context.CancellableContext of(@Nullable CharSequence timeout, ScheduledExecutorService timer) {
    if (timeout == null) {
      return Context.ROOT.withCancellation();
    }
    long nanos = Timeout.nanos(timeout)
        .orElseThrow(() -> new IllegalArgumentException("malformed grpc-timeout: \"" + timeout + '"'));
    return Context.ROOT.withDeadlineAfter(nanos, TimeUnit.NANOSECONDS, timer);
  }

  static Attributes attributes(Stream stream) {
    var attributes = Attributes.newBuilder().set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, stream.remoteAddress());
    var session = stream.tlsSession();
    return session == null
        ? attributes.build()
        : attributes.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session).build();
  }
}
