package dev.keelson.serving.grpc;

import dev.keelson.serving.http.AcceptedSocket;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.h2.Stream;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Grpc;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Builds the context of a call, which carries its deadline, and the attributes that identify its client. */
public final class CallContext {
  /** Set for calls over TCP without TLS. */
  public static final Attributes.Key<AcceptedSocket> PLAIN_SOCKET = Attributes.Key.create("plain socket");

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
    if (session == null) {
      stream.socket().ifPresent(socket -> attributes.set(PLAIN_SOCKET, socket));
    } else {
      attributes.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session);
    }
    return attributes.build();
  }

  /** Returns the attributes of a call that arrived as an HTTP request. As in etcd, its certificate names no user. */
  public static Attributes attributes(HttpCall call) {
    if (call.scheme().equals("https")) {
      return Attributes.EMPTY;
    }
    var attributes = Attributes.newBuilder().set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, call.remoteAddress());
    call.socket().ifPresent(socket -> attributes.set(PLAIN_SOCKET, socket));
    return attributes.build();
  }
}
