package dev.keelson.serving.http.h1;

import dev.keelson.serving.http.BufferedResponse;
import dev.keelson.serving.http.ClientIdentity;
import dev.keelson.serving.http.EventLoopResponseStream;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.http.HttpLimits;
import dev.keelson.serving.http.Request;
import dev.keelson.serving.http.RequestTarget;
import dev.keelson.serving.http.connection.BrokenConnection;
import dev.keelson.serving.http.connection.Drain;
import dev.keelson.serving.http.connection.RequestReadTimer;
import dev.keelson.serving.http.connection.TrackedConnection;
import dev.keelson.serving.http.h1.syntax.BadRequest;
import dev.keelson.serving.http.h1.syntax.InputBuffer;
import dev.keelson.serving.http.h1.syntax.RequestBody;
import dev.keelson.serving.http.h1.syntax.RequestHead;
import dev.keelson.serving.http.h2.RequestBudget;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/1.1 connection, which serves one request after the other.
 *
 * <p>While a request is served, or the client does not read its responses, nothing is read from the socket, so at most
 * one read of pipelined requests waits in the inbox. For a client that waits for each response, reading never stops:
 * that saves two system calls. Responses to all requests of a read leave together. Owned by the event loop.
 */
public final class Http1Connection extends ChannelInboundHandlerAdapter {
  private final HttpHandler handler;
  private final int bodyBytesMax;
  private final RequestReadTimer timer;
  private final ClientIdentity clientIdentity;
  private final Http1Writer writer;
  private final RequestMemory requestMemory;
  private final TrackedConnection trackedConnection;
  private final InputBuffer inbox = new InputBuffer(HttpLimits.HEADERS_BYTES_MAX);
  private final PendingResponse pendingResponse = new PendingResponse();
  private @Nullable RequestHead head;
  private @Nullable RequestBody body;
  private boolean advancing;
  private boolean responding;
  private boolean checkingAccess;
  private boolean accessChecked;
  private boolean closing;
  private boolean draining;
  private boolean bodyArriving; // the body of a rejected request

  public Http1Connection(
      HttpHandler handler, int bodyBytesMax, RequestReadTimer timer, ClientIdentity clientIdentity, Http1Writer writer,
      RequestBudget budget, TrackedConnection trackedConnection) {
    this.handler = handler;
    this.bodyBytesMax = bodyBytesMax;
    this.timer = timer;
    this.clientIdentity = clientIdentity;
    this.writer = writer;
    this.requestMemory = new RequestMemory(budget);
    this.trackedConnection = trackedConnection;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    var chunk = (ByteBuf) message;
    try {
      if (!closing) {
        inbox.add(chunk);
      }
    } finally {
      chunk.release();
    }
    if (responding) {
      timer.stop(); // a pipelined request has no deadline yet
    }
    advance(context);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    if (responding) {
      timer.stop(); // also after TLS records such as key updates, because a response may take hours
    }
    context.flush();
  }

  /** Continues with the next request once the client has read the earlier responses. */
  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (context.channel().isWritable()) {
      advance(context);
      context.flush();
    }
    context.fireChannelWritabilityChanged();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    closing = true;
    body = null;
    requestMemory.release();
    pendingResponse.notifyDisconnect();
    context.fireChannelInactive();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
    if (event instanceof Drain(var grace)) {
      drain(context, grace);
    }
    super.userEventTriggered(context, event);
  }

  private void drain(ChannelHandlerContext context, Duration grace) {
    draining = true;
    if (head != null && !closing) {
      return; // a body is arriving; its request will be the last one
    }
    closing = true;
    if (!responding) {
      Http1Writer.close(context); // a large response may not have left yet
      LingeringClose.closeAfter(context, grace);
    } else if (pendingResponse.isEndless()) {
      var _ = context.close();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    BrokenConnection.close(context, cause);
  }

  /** Dispatches buffered requests, until one is incomplete or its response is asynchronous. */
  private void advance(ChannelHandlerContext context) {
    if (advancing) {
      return; // the response was sent synchronously, within the loop below
    }
    advancing = true;
    try {
      while (!responding && !closing && context.channel().isWritable() && parseRequest(context)) {
        // one more request
      }
    } catch (BadRequest bad) {
      refuse(context, BufferedResponse.refusal(bad.status(), String.valueOf(bad.getMessage())));
    } finally {
      advancing = false;
    }
    long arrived = (long) inbox.size() + (body == null ? 0 : body.heldBytes());
    if (!requestMemory.charge(head, arrived) && !responding && !closing) {
      refuse(context, BufferedResponse.refusal(429, "Too Many Requests"));
    }
    if (closing) {
      return; // the caller that closes it decides whether to continue reading
    }
    boolean unread = !context.channel().isWritable();
    context.channel().config().setAutoRead(inbox.isEmpty() || (!responding && !unread));
    if (unread) {
      timer.stop(); // the server is not reading, so the request cannot be late
    } else if (!responding && (head != null || !inbox.isEmpty())) {
      timer.start(context);
    }
  }

  /** Parses the next request, and returns whether it was complete and has been dispatched. */
  private boolean parseRequest(ChannelHandlerContext context) throws BadRequest {
    boolean begins = head == null;
    if (begins) {
      head = inbox.head();
    }
    if (head == null) {
      return false;
    }
    trackedConnection.requestStarted();
    if (body == null) {
      body = head.body(bodyBytesMax);
    }
    body.take(inbox);
    if (!body.isTooLong() && !body.isComplete()) {
      if (!accessChecked && body.expectedBytes() > HttpLimits.UNCHECKED_BODY_BYTES_MAX) {
        checkAccess(context, head);
      } else if (begins && head.expectsContinue()) {
        var _ = context.writeAndFlush(writer.continueResponse());
      }
      return false;
    }
    dispatch(context, head, body);
    return true;
  }

  /** Checks access before a large body is read, so that an unauthorized client need not send it. */
  private void checkAccess(ChannelHandlerContext context, RequestHead requestHead) throws BadRequest {
    var request = request(context, requestHead, new byte[0]);
    responding = true;
    checkingAccess = true;
    request.checkAccessBy(handler, () -> context.executor().execute(() -> admitted(context, requestHead)));
  }

  private void admitted(ChannelHandlerContext context, RequestHead requestHead) {
    if (closing || !checkingAccess) {
      return;
    }
    responding = false;
    checkingAccess = false;
    accessChecked = true;
    pendingResponse.ended();
    if (requestHead.expectsContinue() && inbox.isEmpty() && (body == null || body.heldBytes() == 0)) {
      // if the client already sends the body, it does not wait for this
      var _ = context.write(writer.continueResponse());
    }
    advance(context);
    context.flush();
  }

  private Request request(ChannelHandlerContext context, RequestHead from, byte[] content) throws BadRequest {
    try {
      return new Request(from.method(), RequestTarget.parse(from.target()), new Http1Headers(from.fields()), content,
          clientIdentity, new Http1Replier(this, context, from));
    } catch (IllegalArgumentException _) {
      throw BadRequest.malformed();
    }
  }

  private void dispatch(ChannelHandlerContext context, RequestHead whole, RequestBody content) throws BadRequest {
    head = null;
    body = null;
    accessChecked = false;
    timer.stop();
    var request = request(context, whole, content.isTooLong() ? new byte[0] : content.bytes());
    responding = true;
    closing |= draining;
    if (content.isTooLong()) {
      closing = true;
      bodyArriving = true;
      request.refuseBodyBy(handler);
    } else {
      requestMemory.dispatched(whole, content.heldBytes());
      request.handleBy(handler);
    }
  }

  /** Sends an error and closes the connection, because the following bytes cannot be parsed. */
  private void refuse(ChannelHandlerContext context, BufferedResponse response) {
    timer.stop();
    closing = true;
    writer.write(context, response, null, true);
    LingeringClose.close(context);
  }

  /** Runs {@code then} if the client disconnects before the current request has its response. */
  void runOnDisconnect(Runnable then) {
    pendingResponse.onDisconnect(then);
  }

  /** Writes the complete response to the current request. */
  void writeResponse(ChannelHandlerContext context, RequestHead request, BufferedResponse response) {
    closing |= checkingAccess || !request.keepsAlive();
    writer.write(context, response, request, closing);
    if (response.body().length > HttpLimits.UNFLUSHED_BYTES_MAX) {
      context.flush(); // only then is it known whether the client reads
    }
    proceed(context);
  }

  /** Writes the head of a streamed response. */
  void beginStream(ChannelHandlerContext context, RequestHead request, BufferedResponse response,
      EventLoopResponseStream stream, boolean finite) {
    if (!context.channel().isActive() || (draining && !finite)) {
      var _ = context.close();
      stream.clientDisconnected();
      return;
    }
    pendingResponse.streamed(stream, finite);
    requestMemory.dispatched(request, 0);
    var _ = requestMemory.charge(null, inbox.size());
    closing |= checkingAccess || !request.keepsAlive() || request.isHttp10();
    writer.begin(context, response, request, closing);
  }

  /** Continues after the end of a streamed response has been written. */
  void streamEnded(ChannelHandlerContext context) {
    proceed(context);
    context.flush();
  }

  /** Continues with the next request, or closes the connection once everything written has been sent. */
  private void proceed(ChannelHandlerContext context) {
    pendingResponse.ended();
    responding = false;
    requestMemory.responded();
    if (!closing) {
      trackedConnection.becameIdle();
      advance(context);
    } else if (checkingAccess || bodyArriving) {
      LingeringClose.close(context);
    } else {
      Http1Writer.close(context);
    }
  }

  TrackedConnection trackedConnection() {
    return trackedConnection;
  }

  Http1Upgrade upgrade() {
    return new Http1Upgrade(inbox, writer, requestMemory);
  }

  Http1WebSocket socket(ChannelHandlerContext context) {
    return new Http1WebSocket(context.channel(), bodyBytesMax, timer, requestMemory, trackedConnection);
  }
}
