package dev.keelson.serving.grpc;

import dev.keelson.serving.grpc.message.MessageReader;
import dev.keelson.serving.grpc.message.MessageReservation;
import dev.keelson.serving.grpc.message.RequestParser;
import dev.keelson.serving.http.h2.Stream;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2Headers;

/**
 * The request side of a call: parses messages, delivers as many as were requested, then the end. Event loop only.
 * Invalid messages throw a status.
 */
final class Requests<Q> {
  /** Receives the requests. */
  interface Listener<Q> {
    void request(Q request);

    /** The client has ended its half, and everything in it has been taken. */
    void noMore();

    /** There is memory for a request that waits: {@link Requests#resume} is due. Any thread. */
    void admitted();
  }

  private final MethodDescriptor<Q, ?> method;
  private final CallMetrics metrics;
  private final RequestParser<Q> parser;
  private final MessageReader reader;
  private final boolean gzip;
  private final Listener<Q> listener;
  private boolean ended;
  private boolean endDelivered;
  private boolean stopped;

  Requests(Stream stream, MethodDescriptor<Q, ?> method, CallSettings settings, boolean gzip, Listener<Q> listener) {
    this.method = method;
    this.metrics = settings.metrics();
    this.parser = new RequestParser<>(method, settings.messageBytesMax());
    var reservation = new MessageReservation(stream, method.getType() == MethodType.UNARY, listener::admitted);
    this.reader = new MessageReader(stream, reservation, settings.messageBytesMax(), this::message);
    this.gzip = gzip;
    this.listener = listener;
  }

  /** Nothing has come yet. */
  void open(Http2Headers headers) {
    reader.open(headers);
  }

  /** Ends the call when it waits since before that time: for the rest of a message, or where one must come for it. */
  void hurry(long beforeNanos, boolean scarce) {
    reader.hurry(beforeNanos, scarce || method.getType().clientSendsOneMessage(), scarce);
  }

  void received(ByteBuf piece, boolean last) {
    ended |= last;
    reader.received(piece);
    notifyEnd();
  }

  void want(int more) {
    reader.want(more);
    notifyEnd();
  }

  /** Goes on with what has waited for memory. */
  void resume() {
    reader.resume();
    notifyEnd();
  }

  /** Whether the client has ended its half. */
  boolean ended() {
    return ended;
  }

  /** Nothing more is wanted, ever. */
  void stop() {
    stopped = true;
    reader.stop();
  }

  private void message(ByteBuf bytes, boolean compressed) {
    metrics.messageReceived(method, bytes.readableBytes());
    if (compressed && !gzip) {
      throw Status.INTERNAL
          .withDescription("grpc: compressed flag set with identity or empty encoding")
          .asRuntimeException();
    }
    listener.request(compressed ? parser.parseGzip(bytes) : parser.parse(bytes));
  }

  private void notifyEnd() {
    if (!ended || endDelivered || stopped) {
      return;
    }
    if (!reader.holds()) {
      endDelivered = true;
      listener.noMore();
    } else if (reader.hungry()) {
      throw Status.INTERNAL.withDescription("unexpected EOF").asRuntimeException();
    }
  }
}
