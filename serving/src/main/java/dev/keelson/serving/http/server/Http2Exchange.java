package dev.keelson.serving.http.server;

import dev.keelson.serving.http.Answer;
import dev.keelson.serving.http.AnswerStream;
import dev.keelson.serving.http.ClientIdentity;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.http.HttpLimits;
import dev.keelson.serving.http.LoopStream;
import dev.keelson.serving.http.Replier;
import dev.keelson.serving.http.Request;
import dev.keelson.serving.http.RequestTarget;
import dev.keelson.serving.http.Tunnel;
import dev.keelson.serving.http.WebSocket;
import dev.keelson.serving.http.connection.TrackedConnection;
import dev.keelson.serving.http.h2.HeadSize;
import dev.keelson.serving.http.h2.Pace;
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
  private final Pace pace = new Pace();
  private int servedHeadBytes;
  private int unfinishedBytes;
  private int withheldBytes;
  private boolean arrived;
  private boolean checkingAccess;
  private boolean accessChecked;
  private boolean refused;
  private boolean over;
  private boolean draining;
  private boolean endless;
  private @Nullable Runnable disconnected;
  private @Nullable LoopStream answer;

  Http2Exchange(
      Stream stream, Http2Headers headers, HttpHandler handler, int bodyBytesMax, ClientIdentity clientIdentity,
      TrackedConnection trackedConnection) {
    this.stream = stream;
    this.headers = headers;
    this.handler = handler;
    this.bodyBytesMax = bodyBytesMax;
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
    if (!stream.budget().unfinished(unfinishedBytes)) {
      write(Answer.refusal(429, "Too Many Requests"));
    } else if (!last && headers.getLong(HttpHeaderNames.CONTENT_LENGTH, Long.MAX_VALUE) > Stream.FIRST_BYTES_MAX) {
      stream.widen();
    }
  }

  @Override
  public void received(ByteBuf piece, boolean last) {
    int bytes = piece.readableBytes();
    pace.received(bytes);
    if (checkingAccess) {
      withheldBytes += bytes;
    } else {
      stream.consumed(bytes);
    }
    arrived |= last;
    if (over || refused) {
      return;
    }
    if (bytes > bodyBytesMax - body.size()) {
      refuseBody();
      return;
    }
    unfinishedBytes += bytes;
    if (!stream.budget().unfinished(bytes)) {
      write(Answer.refusal(429, "Too Many Requests"));
      return;
    }
    body.writeBytes(ByteBufUtil.getBytes(piece));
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
    call(new byte[0]).ifPresent(call -> call.checkAccessBy(handler, () -> later(this::admitted)));
  }

  private void admitted() {
    if (over || refused || !checkingAccess) {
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
  public void failIfStalled(long beforeNanos, boolean scarce) {
    if (!arrived && !checkingAccess && pace.isLate(stream.nanos(), beforeNanos, scarce)) {
      write(Answer.refusal(408, "Request Timeout"));
    }
  }

  @Override
  public void closed() {
    if (!over && disconnected != null) {
      disconnected.run();
    }
    over = true;
    forget();
    if (answer != null) {
      answer.leave();
      answer = null;
    }
  }

  /** Resets an endless response. Other requests end by themselves. */
  @Override
  public void drain() {
    draining = true;
    if (answer != null && endless) {
      stream.reset(Http2Error.CANCEL);
    }
  }

  /** Runs the handler once the client has read enough of the earlier responses. */
  private void handle() {
    stream.budget().whenAnswersAreRead(() -> {
      if (!over) {
        call(body.toByteArray()).ifPresent(call -> call.handleBy(handler));
      }
    });
  }

  /** Rejects a body that is too large at once, and drops the rest of it. */
  private void refuseBody() {
    refused = true;
    forget();
    call(new byte[0]).ifPresent(call -> call.refuseBodyBy(handler));
  }

  /** Empty if the target is invalid; the error response has been sent. */
  private Optional<Request> call(byte[] body) {
    try {
      var target = RequestTarget.parse(String.valueOf(headers.path()));
      return Optional.of(new Request(method, target, new Http2RequestHeaders(headers), body, clientIdentity, this));
    } catch (IllegalArgumentException _) {
      write(Answer.refusal(400, "Bad Request"));
      return Optional.empty();
    }
  }

  @Override
  public void reply(Answer answer) {
    if (stream.loop().inEventLoop()) {
      write(answer);
    } else {
      later(() -> write(answer));
    }
  }

  @Override
  public AnswerStream begin(Answer head, boolean finite) {
    var begun = new LoopStream(stream.loop(), new Outlet());
    later(() -> {
      if (over) {
        begun.leave();
      } else {
        answer = begun;
        disconnected = null;
        forget();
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
      later(() -> {
        if (over) {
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
  public Tunnel upgrade(Answer head) {
    throw new UnsupportedOperationException("HTTP/2 streams cannot be upgraded");
  }

  @Override
  public WebSocket openWebSocket(Answer head) {
    throw new UnsupportedOperationException("HTTP/2 streams cannot be upgraded");
  }

  private final class Outlet implements LoopStream.Outlet {
    @Override
    public ChannelFuture write(byte[] piece) {
      return stream.writeData(method.equals("HEAD") ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(piece), false);
    }

    @Override
    public void end() {
      over = true;
      answer = null;
      var _ = stream.writeData(Unpooled.EMPTY_BUFFER, true);
    }

    @Override
    public void breakOff() {
      stream.reset(Http2Error.INTERNAL_ERROR);
    }
  }

  private void later(Runnable task) {
    try {
      stream.loop().execute(task);
    } catch (RejectedExecutionException _) {
      // The loop has stopped, and with it the connection.
    }
  }

  private void write(Answer answer) {
    if (over) {
      return;
    }
    over = true;
    forget();
    boolean empty = method.equals("HEAD") || answer.body().length == 0;
    var written = stream.writeHeaders(Http2ResponseHeaders.of(answer), empty);
    if (!empty) {
      int bytes = answer.body().length;
      stream.budget().answered(bytes);
      written = stream.writeData(Unpooled.wrappedBuffer(answer.body()), true)
          .addListener(_ -> stream.budget().answerRead(bytes));
    }
    if (!arrived) {
      written.addListener(_ -> stream.reset(Http2Error.NO_ERROR));
    }
  }

  /** Releases the body from the memory budget; a large head counts until the response is complete. */
  private void forget() {
    int now = over ? 0 : servedHeadBytes;
    stream.budget().unfinished(now - unfinishedBytes);
    unfinishedBytes = now;
  }
}
