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
 * Parses the requests of a call, and delivers as many as the service has requested, then the half-close. Invalid
 * messages throw a status. Only the connection's event loop uses it.
 */
final class Requests<Q> {
  interface Listener<Q> {
    void request(Q request);

    /** Reports that the client has half-closed the stream and all requests have been delivered. */
    void halfClosed();

    /** Reports, on any thread, that a waiting request has its memory. Call {@link Requests#resume} then. */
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
    this.reader = new MessageReader(stream, reservation, settings.messageBytesMax(), this::parseMessage);
    this.gzip = gzip;
    this.listener = listener;
  }

  /** Starts reading. Call it before any data arrives. */
  void open(Http2Headers headers) {
    reader.open(headers);
  }

  /** Fails the call if it has waited too long for the rest of a message, or for a required first message. */
  void failIfStalled(long beforeNanos, boolean lowMemory) {
    reader.failIfStalled(beforeNanos, lowMemory || method.getType().clientSendsOneMessage(), lowMemory);
  }

  void received(ByteBuf chunk, boolean last) {
    ended |= last;
    reader.received(chunk);
    notifyEnd();
  }

  void addDemand(int more) {
    reader.addDemand(more);
    notifyEnd();
  }

  /** Continues with the message that has waited for memory. */
  void resume() {
    reader.resume();
    notifyEnd();
  }

  /** Whether the client has half-closed the stream. */
  boolean ended() {
    return ended;
  }

  /** Discards all further requests. */
  void stop() {
    stopped = true;
    reader.stop();
  }

  private void parseMessage(ByteBuf bytes, boolean compressed) {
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
    if (!reader.hasUndelivered()) {
      endDelivered = true;
      listener.halfClosed();
    } else if (reader.awaitsData()) {
      throw Status.INTERNAL.withDescription("unexpected EOF").asRuntimeException();
    }
  }
}
