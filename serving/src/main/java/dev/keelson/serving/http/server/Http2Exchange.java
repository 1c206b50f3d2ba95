package dev.keelson.serving.http.server;

import dev.keelson.serving.http.BufferedResponse;
import dev.keelson.serving.http.ClientIdentity;
import dev.keelson.serving.http.EventLoopResponseStream;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.http.HttpLimits;
import dev.keelson.serving.http.Replier;
import dev.keelson.serving.http.Request;
import dev.keelson.serving.http.RequestTarget;
import dev.keelson.serving.http.ResponseStream;
import dev.keelson.serving.http.Tunnel;
import dev.keelson.serving.http.WebSocket;
import dev.keelson.serving.http.connection.TrackedConnection;
import dev.keelson.serving.http.h2.HeadSize;
import dev.keelson.serving.http.h2.StallDetector;
import dev.keelson.serving.http.h2.Stream;
import dev.keelson.serving.http.h2.StreamReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.ByteArrayOutputStream;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** One HTTP/2 request that is not gRPC. Owned by the event loop; the response may come from any thread. */
final class Http2Exchange implements StreamReader, Replier {
  private final Stream stream;
  private final Http2Headers headers;
  private final HttpHandler handler;
  private final int bodyBytesMax;
  private final ClientIdentity clientIdentity;
  private final TrackedConnection trackedConnection;
  private final String method;
  private final ByteArrayOutputStream body = new ByteArrayOutputStream(0);
  private final StallDetector pace = new StallDetector();
  private int servedHeadBytes;
  private int unfinishedBytes;
  private int withheldBytes;
  private boolean arrived;
  private boolean checkingAccess;
  private boolean accessChecked;
  private boolean refused;
  private boolean finished;
  private boolean draining;
  private boolean endless;
  private @Nullable Runnable disconnected;
  private @Nullable EventLoopResponseStream response;

  Http2Exchange(
      Stream stream, Http2Headers headers, HttpHandler handler, int bodyBytesMax, ClientIdentity clientIdentity,
      TrackedConnection trackedConnection) {
    this.stream = stream;
    this.headers = headers;
    this.handler = handler;
    this.bodyBytesMax = handler.bodyBytesMax(Objects.requireNonNullElse(headers.path(), ""), bodyBytesMax);
    this.clientIdentity = clientIdentity;
    this.trackedConnection = trackedConnection;
    this.method = String.valueOf(headers.method());
    pace.begin(stream.nanos());
  }

  /**
   * Charges the head to the memory budget. A request that waits for its body always has a minimum charge.
   *
   * @param last whether there is no body
   */
  void open(boolean last) {
    var head = HeadSize.of(headers);
    servedHeadBytes = head.served();
    unfinishedBytes = last ? head.served() : head.waiting();
    if (!stream.budget().addUnfinished(unfinishedBytes)) {
      write(BufferedResponse.refusal(429, "Too Many Requests"));
    } else if (!last && headers.getLong(HttpHeaderNames.CONTENT_LENGTH, Long.MAX_VALUE) > Stream.INITIAL_WINDOW_BYTES) {
      stream.widenWindow();
    }
  }

  @Override
  public void received(ByteBuf chunk, boolean last) {
    int bytes = chunk.readableBytes();
    pace.received(bytes);
    if (checkingAccess) {
      withheldBytes += bytes;
    } else {
      stream.consumed(bytes);
    }
    arrived |= last;
    if (finished || refused) {
      return;
    }
    if (bytes > bodyBytesMax - body.size()) {
      refuseBody();
      return;
    }
    unfinishedBytes += bytes;
    if (!stream.budget().addUnfinished(bytes)) {
      write(BufferedResponse.refusal(429, "Too Many Requests"));
      return;
    }
    body.writeBytes(ByteBufUtil.getBytes(chunk));
    if (checkingAccess) {
      return; // admitted() continues
    }
    if (last) {
      handle();
    } else if (!accessChecked && body.size() > HttpLimits.UNCHECKED_BODY_BYTES_MAX) {
      checkAccess();
    }
  }

  /** Checks access before a large body is read. The stream's window is not renewed meanwhile. */
  private void checkAccess() {
    checkingAccess = true;
    call(new byte[0]).ifPresent(call -> call.checkAccessBy(handler, () -> post(this::admitted)));
  }

  private void admitted() {
    if (finished || refused || !checkingAccess) {
      return;
    }
    checkingAccess = false;
    accessChecked = true;
    disconnected = null;
    pace.begin(stream.nanos());
    stream.consumed(withheldBytes);
    if (arrived) {
      handle();
    }
  }

  @Override
  public void failIfStalled(long beforeNanos, boolean lowMemory) {
    if (!arrived && !checkingAccess && pace.isStalled(stream.nanos(), beforeNanos, lowMemory)) {
      write(BufferedResponse.refusal(408, "Request Timeout"));
    }
  }

  @Override
  public void closed() {
    if (!finished && disconnected != null) {
      disconnected.run();
    }
    finished = true;
    releaseBody();
    if (response != null) {
      response.clientDisconnected();
      response = null;
    }
  }

  /** Resets an endless response. Other requests end by themselves. */
  @Override
  public void drain() {
    draining = true;
    if (response != null && endless) {
      stream.reset(Http2Error.CANCEL);
    }
  }

  /** Runs the handler once the client has read enough of the earlier responses. */
  private void handle() {
    stream.budget().whenResponsesAreRead(() -> {
      if (!finished) {
        call(body.toByteArray()).ifPresent(call -> call.handleBy(handler));
      }
    });
  }

  /** Rejects a body that is too large at once, and drops the rest of it. */
  private void refuseBody() {
    refused = true;
    releaseBody();
    call(new byte[0]).ifPresent(call -> call.refuseBodyBy(handler));
  }

  /** Empty if the target is invalid; the error response has been sent. */
  private Optional<Request> call(byte[] body) {
    try {
      var target = RequestTarget.parse(String.valueOf(headers.path()));
      return Optional.of(new Request(method, target, new Http2RequestHeaders(headers), body, clientIdentity, this));
    } catch (IllegalArgumentException _) {
      write(BufferedResponse.refusal(400, "Bad Request"));
      return Optional.empty();
    }
  }

  @Override
  public void reply(BufferedResponse response) {
    if (stream.loop().inEventLoop()) {
      write(response);
    } else {
      post(() -> write(response));
    }
  }

  @Override
  public ResponseStream begin(BufferedResponse head, boolean finite) {
    var begun = new EventLoopResponseStream(stream.loop(), new DataSink());
    post(() -> {
      if (finished) {
        begun.clientDisconnected();
      } else {
        response = begun;
        disconnected = null;
        releaseBody();
        var _ = stream.writeHeaders(Http2ResponseHeaders.ofStream(head), false);
        endless = !finite;
        if (draining) {
          drain();
        }
      }
    });
    return begun;
  }

  @Override
  public void onDisconnect(Runnable then) {
    if (stream.loop().inEventLoop()) {
      disconnected = then;
    } else {
      post(() -> {
        if (finished) {
          then.run();
        } else {
          disconnected = then;
        }
      });
    }
  }

  @Override
  public void authenticated() {
    trackedConnection.authenticated();
  }

  /** RFC 8441 is not supported: exec, attach and port-forward use HTTP/1.1. */
  @Override
  public boolean canUpgrade() {
    return false;
  }

  @Override
  public Tunnel upgrade(BufferedResponse head) {
    throw new UnsupportedOperationException("HTTP/2 streams cannot be upgraded");
  }

  @Override
  public WebSocket openWebSocket(BufferedResponse head) {
    throw new UnsupportedOperationException("HTTP/2 streams cannot be upgraded");
  }

  private final class DataSink implements EventLoopResponseStream.Sink {
    @Override
    public ChannelFuture write(byte[] chunk) {
      return stream.writeData(method.equals("HEAD") ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(chunk), false);
    }

    @Override
    public void end() {
      finished = true;
      response = null;
      var _ = stream.writeData(Unpooled.EMPTY_BUFFER, true);
    }

    @Override
    public void breakOff() {
      stream.reset(Http2Error.INTERNAL_ERROR);
    }
  }

  private void post(Runnable task) {
    try {
      stream.loop().execute(task);
    } catch (RejectedExecutionException _) {
      // The loop has stopped, and with it the connection.
    }
  }

  private void write(BufferedResponse response) {
    if (finished) {
      return;
    }
    finished = true;
    releaseBody();
    boolean empty = method.equals("HEAD") || response.body().length == 0;
    var written = stream.writeHeaders(Http2ResponseHeaders.of(response), empty);
    if (!empty) {
      int bytes = response.body().length;
      stream.budget().addUnreadResponse(bytes);
      written = stream.writeData(Unpooled.wrappedBuffer(response.body()), true)
          .addListener(_ -> stream.budget().removeUnreadResponse(bytes));
    }
    if (!arrived) {
      written.addListener(_ -> stream.reset(Http2Error.NO_ERROR));
    }
  }

  /** Releases the body from the memory budget; a large head counts until the response is complete. */
  private void releaseBody() {
    int now = finished ? 0 : servedHeadBytes;
    stream.budget().addUnfinished(now - unfinishedBytes);
    unfinishedBytes = now;
  }
}
