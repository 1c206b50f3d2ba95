package dev.keelson.serving.http.h1;

import dev.keelson.serving.http.BufferedResponse;
import dev.keelson.serving.http.HttpLimits;
import dev.keelson.serving.http.h1.syntax.RequestHead;
import dev.keelson.serving.http.h1.syntax.ResponseHeadEncoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Writes HTTP/1.1 responses, short ones as a single buffer. Shared by all connections, on their event loops. */
public final class Http1Writer {
  /** A larger body is cheaper to send as a second buffer than to copy behind the head. */
  private static final int BODY_BYTES_COPIED_MAX = 16 << 10;

  private static final byte[] CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] NOTHING = {};

  private final DateHeader date;

  public Http1Writer(DateHeader date) {
    this.date = date;
  }

  ByteBuf continueResponse() {
    return Unpooled.wrappedBuffer(CONTINUE);
  }

  /** Closes the connection once everything written has been sent. */
  static void close(ChannelHandlerContext context) {
    context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
  }

  /** Writes the head of a streamed response. For an HTTP/1.0 client, closing the connection ends the body. */
  void begin(ChannelHandlerContext context, BufferedResponse response, RequestHead request, boolean closing) {
    var head = head(response).line(date.now().line());
    if (closing) {
      head.closing();
    }
    if (Http1BodySink.isChunked(request)) {
      head.chunked();
    }
    var _ = context.writeAndFlush(head.end(context.alloc(), NOTHING), context.voidPromise());
  }

  /** Writes a 101 response, which has neither Date nor Content-Length. */
  void upgrade(ChannelHandlerContext context, BufferedResponse response) {
    var head = head(response);
    var _ = context.writeAndFlush(head.end(context.alloc(), NOTHING), context.voidPromise());
  }

  private static ResponseHeadEncoder head(BufferedResponse response) {
    var head = new ResponseHeadEncoder(response.status());
    var headers = response.headers();
    for (int at = 0; at < headers.size(); at++) {
      head.line(headers.get(at).line());
    }
    return head;
  }

  /**
   * Writes a complete response, which is not flushed yet.
   *
   * @param request null if it was invalid
   * @param closing whether the response announces that the connection will be closed
   */
  void write(ChannelHandlerContext context, BufferedResponse response, @Nullable RequestHead request, boolean closing) {
    var head = head(response);
    var body = response.body();
    if (request != null) { // like Go's server, omit the date for an invalid request
      head.line(date.now().line());
    }
    boolean chunked = !response.sendsContentLength() && request != null && Http1BodySink.isChunked(request);
    boolean counted = response.sendsContentLength() || request == null || request.isHttp10();
    if (counted && !hasNoBody(response.status())) {
      head.length(body.length);
    }
    if (closing) {
      head.closing();
    } else if (request != null && request.isHttp10()) {
      head.keepingAlive();
    }
    if (chunked) {
      head.chunked();
    }
    if (hasNoBody(response.status()) || (request != null && request.isHead())) {
      var _ = context.write(head.end(context.alloc(), NOTHING), context.voidPromise());
    } else if (body.length <= BODY_BYTES_COPIED_MAX) {
      var _ = context.write(
          chunked ? head.endChunked(context.alloc(), body) : head.end(context.alloc(), body), context.voidPromise());
    } else {
      var _ = context.write(head.end(context.alloc(), NOTHING), context.voidPromise());
      write(context, chunked ? Http1BodySink.onlyChunk(body) : Unpooled.wrappedBuffer(body));
    }
  }

  private static void write(ChannelHandlerContext context, ByteBuf body) {
    while (body.readableBytes() > HttpLimits.WRITE_CHUNK_BYTES) {
      var _ = context.write(body.readRetainedSlice(HttpLimits.WRITE_CHUNK_BYTES), context.voidPromise());
    }
    var _ = context.write(body, context.voidPromise());
  }

  /** RFC 9110, sections 15.3.5 and 15.4.5. */
  private static boolean hasNoBody(int status) {
    return status == 204 || status == 304;
  }
}
