package dev.keelson.serving.grpc;

import dev.keelson.serving.grpc.message.EncodedMessage;
import dev.keelson.serving.grpc.message.GrpcLimits;
import dev.keelson.serving.grpc.message.MessageWriter;
import dev.keelson.serving.grpc.message.WireMessage;
import dev.keelson.serving.http.h2.Stream;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.netty.channel.ChannelFuture;
import org.jspecify.annotations.Nullable;

/**
 * Writes the headers, messages and trailers of a call. Only the connection's event loop uses it, except where a method
 * is marked thread-safe. The responding thread owns a unary response until the call is closed.
 */
final class Responses<R> {
  private final Stream stream;
  private final MethodDescriptor<?, R> method;
  private final CallMetrics metrics;
  private final Outbox outbox;
  private final MessageWriter writer;
  private Metadata replyHeaders = new Metadata();
  private @Nullable WireMessage reply;
  private long countedBytes;
  private boolean headersSent;

  Responses(Stream stream, MethodDescriptor<?, R> method, CallSettings settings, MessageWriter.Listener listener) {
    this.stream = stream;
    this.method = method;
    this.metrics = settings.metrics();
    this.outbox = new Outbox(settings.outboxBytesMax(), stream.budget());
    this.writer = new MessageWriter(stream, settings.readers(), listener);
  }

  /** Whether more may be sent. Thread-safe. */
  boolean isWritable() {
    return outbox.isWritable();
  }

  /** Whether responses are discarded. Thread-safe. */
  boolean isStopped() {
    return outbox.isClosed();
  }

  /** Subtracts sent bytes, and returns whether the call has just become writable. */
  boolean sent(long bytes) {
    return outbox.sent(bytes);
  }

  /** Encodes a message and counts it as unsent. Thread-safe. */
  WireMessage encode(R message) {
    var encoded = EncodedMessage.of(message, method);
    outbox.add(encoded.wireSize() + GrpcLimits.PREFIX_BYTES);
    return encoded;
  }

  /** Keeps the headers of a unary response, so that the whole response needs one task on the loop. */
  void holdUnary(Metadata headers) {
    replyHeaders = headers;
  }

  void holdUnary(WireMessage message) {
    reply = message;
  }

  void writeHeaders(Metadata headers) {
    if (!headersSent) {
      headersSent = true;
      var _ = stream.writeHeaders(Headers.response(headers), false);
    }
  }

  /** Writes a message of a streaming response. Throws a status if it is too large for any client. */
  void writeStreamed(WireMessage message) {
    write(message);
    writer.flushSoon();
  }

  private void write(WireMessage message) {
    metrics.messageSent(method, message.wireSize());
    if (message.wireSize() > GrpcLimits.SENT_MESSAGE_BYTES_MAX) {
      discard(message);
      var text = "grpc: trying to send message larger than max (%d vs. %d)"
          .formatted(message.wireSize(), GrpcLimits.SENT_MESSAGE_BYTES_MAX);
      throw Status.RESOURCE_EXHAUSTED.withDescription(text).asRuntimeException();
    }
    writer.write(message);
  }

  /** Writes the unary response, or discards it if the status is an error. */
  void writeReply(Status status) {
    var kept = reply;
    if (kept != null && status.isOk()) {
      reply = null;
      countedBytes = heldBytes(kept);
      stream.budget().addUnreadResponse(countedBytes);
      writeHeaders(replyHeaders);
      write(kept);
    } else {
      discardReply();
    }
  }

  void discardReply() {
    var kept = reply;
    if (kept != null) {
      reply = null;
      discard(kept);
    }
  }

  void discard(WireMessage message) {
    var _ = outbox.sent(message.wireSize() + GrpcLimits.PREFIX_BYTES);
    writer.discard(message);
  }

  /** Runs {@code then} once all messages have been written. */
  void finish(Runnable then) {
    writer.finish(then);
  }

  ChannelFuture writeTrailers(Status status, Metadata trailers) {
    var headers = headersSent ? Headers.trailers(status, trailers) : Headers.trailersOnly(status, trailers);
    return stream.writeHeaders(headers, true);
  }

  /** Whether a message has been written in part: the stream can only be reset now. */
  boolean isMidMessage() {
    return writer.isMidMessage();
  }

  /** Discards all unsent and further messages. */
  void stop() {
    outbox.close();
    writer.stop();
  }

  /** Returns the bytes of the unary response to the connection's budget. */
  void releaseBudget() {
    stream.budget().removeUnreadResponse(countedBytes);
  }

  private static long heldBytes(WireMessage message) {
    return switch (message) {
      case WireMessage.Whole whole -> whole.wireSize();
      case WireMessage.Chunked chunked -> Math.min(chunked.wireSize(), GrpcLimits.CHUNKS_IN_FLIGHT_BYTES_MAX);
    };
  }
}
