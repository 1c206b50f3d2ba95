package dev.keelson.serving.http.h1;

import dev.keelson.serving.http.EventLoopResponseStream;
import dev.keelson.serving.http.Handshake;
import dev.keelson.serving.http.ResponseStream;
import dev.keelson.serving.http.WebSocket;
import dev.keelson.serving.http.connection.BrokenConnection;
import dev.keelson.serving.http.connection.Drain;
import dev.keelson.serving.http.connection.RequestReadTimer;
import dev.keelson.serving.http.connection.TrackedConnection;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.flow.FlowControlHandler;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An HTTP/1.1 connection after the {@link Handshake} of a WebSocket. Owned by the event loop. */
final class Http1WebSocket extends SimpleChannelInboundHandler<WebSocketFrame> implements WebSocket {
  private final Channel channel;
  private final int messageBytesMax;
  private final RequestReadTimer timer;
  private final RequestMemory requestMemory;
  private final TrackedConnection trackedConnection;
  private final EventLoopResponseStream responseStream;
  private final Decoder decoder;
  /** Collects the frames of a fragmented message. It is replaced after each message, to free its memory. */
  private ByteArrayOutputStream fragments = new ByteArrayOutputStream(0);
  private @Nullable Consumer<byte[]> consumer;
  /** A frame that arrived before a message was requested. Until one is, nothing more is read. */
  private @Nullable WebSocketFrame pendingFrame;
  /** The size of the last complete message, which counts until the next one is requested. */
  private int lastMessageBytes;
  /** Whether the last text message is incomplete. */
  private boolean midMessage;

  Http1WebSocket(
      Channel channel, int messageBytesMax, RequestReadTimer timer, RequestMemory requestMemory,
      TrackedConnection trackedConnection) {
    this.channel = channel;
    this.messageBytesMax = messageBytesMax;
    this.timer = timer;
    this.requestMemory = requestMemory;
    this.trackedConnection = trackedConnection;
    this.responseStream = new EventLoopResponseStream(channel.eventLoop(), new FrameSink());
    this.decoder = new Decoder(messageBytesMax);
  }

  /**
   * Takes over a connection that is only read on demand from now on. The encoder is before the decoder, which sends
   * errors itself if a frame is malformed or too long.
   */
  void open() {
    channel.pipeline().addLast(new WebSocket13FrameEncoder(false), decoder, new FlowControlHandler(), this);
    trackedConnection.becameIdle(); // a client that has not sent a message loses nothing
    readMore();
  }

  // ---- from the client

  private final class Decoder extends WebSocket13FrameDecoder {
    /** The memory of an empty frame and its buffer. One read may contain thousands. */
    private static final int FRAME_BYTES = 256;

    /** The size of complete frames that have not been requested yet. */
    private long waitingBytes;

    Decoder(int frameBytesMax) {
      super(WebSocketDecoderConfig.newBuilder().maxFramePayloadLength(frameBytesMax).build());
    }

    int heldBytes() {
      return actualReadableBytes();
    }

    long waitingBytes() {
      return waitingBytes;
    }

    void countQueued(WebSocketFrame frame) {
      waitingBytes += bytes(frame);
    }

    /** Stops counting a frame that has left the queue. */
    void countDequeued(WebSocketFrame frame) {
      waitingBytes -= bytes(frame);
    }

    private static int bytes(WebSocketFrame frame) {
      return FRAME_BYTES + frame.content().readableBytes();
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
      super.decode(context, in, out);
      if (!out.isEmpty() && out.getLast() instanceof WebSocketFrame frame) {
        countQueued(frame);
      }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object chunk) throws Exception {
      super.channelRead(context, chunk);
      var _ = updateBudget(context);
    }

    /** Also runs after reads that contain only TLS records, such as key updates, which must not start the timer. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) throws Exception {
      super.channelReadComplete(context);
      var _ = updateBudget(context);
    }
  }

  /**
   * Counts the memory of a message like that of any other request, from its first byte until the next message is
   * requested. An incomplete message must arrive within the same time as a request, while it is read.
   *
   * @return false if the limit is exceeded; the connection is then closed with an error
   */
  private boolean updateBudget(ChannelHandlerContext context) {
    int bytes = decoder.heldBytes() + fragments.size();
    if (bytes > 0 && pendingFrame == null) {
      timer.start(context);
    } else {
      timer.stop();
    }
    boolean fits = requestMemory.charge(null, bytes + decoder.waitingBytes() + lastMessageBytes);
    if (!fits) {
      closeWith(new CloseWebSocketFrame(WebSocketCloseStatus.TRY_AGAIN_LATER));
    }
    return fits;
  }

  @Override
  public void next(Consumer<byte[]> then) {
    channel.eventLoop().execute(() -> {
      consumer = then;
      lastMessageBytes = 0;
      var context = channel.pipeline().context(FlowControlHandler.class);
      var first = pendingFrame;
      if (context != null && updateBudget(context) && first != null) {
        pendingFrame = null;
        context.fireChannelRead(first);
      }
    });
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
    decoder.countDequeued(frame);
    switch (frame) {
      case CloseWebSocketFrame close -> closeWith(close.retain());
      // Read on only after the pong is sent, or a client that never reads would fill the memory with pongs.
      case PingWebSocketFrame ping ->
          channel.writeAndFlush(new PongWebSocketFrame(ping.content().retain())).addListener(_ -> readMore());
      case PongWebSocketFrame _ -> readMore();
      case WebSocketFrame _ when consumer == null -> {
        decoder.countQueued(frame);
        pendingFrame = frame.retain();
        var _ = updateBudget(context); // while nothing is read, the client cannot be late
      }
      default -> take(context, frame);
    }
  }

  /** Requests the next read in a separate task, because a request made during a read counts as part of that read. */
  private void readMore() {
    channel.eventLoop().execute(channel::read);
  }

  private void take(ChannelHandlerContext context, WebSocketFrame frame) {
    if (frame.content().readableBytes() > messageBytesMax - fragments.size()) {
      closeWith(new CloseWebSocketFrame(WebSocketCloseStatus.MESSAGE_TOO_BIG));
      return;
    }
    fragments.writeBytes(ByteBufUtil.getBytes(frame.content()));
    if (!frame.isFinalFragment()) {
      if (updateBudget(context)) {
        readMore();
      }
      return;
    }
    var to = Objects.requireNonNull(consumer, "a message was read before a consumer was set");
    var message = fragments.toByteArray();
    fragments = new ByteArrayOutputStream(0);
    consumer = null;
    lastMessageBytes = message.length;
    if (updateBudget(context)) {
      trackedConnection.requestStarted();
      readMore(); // pings and the close frame may come at any time
      to.accept(message);
    }
  }

  /** Releases the memory after the client has disconnected. */
  void onDisconnected() {
    requestMemory.release();
    if (pendingFrame != null) {
      pendingFrame.release();
      pendingFrame = null;
    }
    responseStream.clientDisconnected();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    onDisconnected();
    context.fireChannelInactive();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
    if (event instanceof Drain) {
      closeWith(new CloseWebSocketFrame(WebSocketCloseStatus.ENDPOINT_UNAVAILABLE));
    }
    super.userEventTriggered(context, event);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    BrokenConnection.close(context, cause);
  }

  private void closeWith(CloseWebSocketFrame reason) {
    channel.writeAndFlush(reason).addListener(ChannelFutureListener.CLOSE);
  }

  // ---- to the client

  @Override
  public ResponseStream responses() {
    return responseStream;
  }

  private final class FrameSink implements EventLoopResponseStream.Sink {
    @Override
    public ChannelFuture write(byte[] chunk) {
      boolean ends = chunk.length > 0 && chunk[chunk.length - 1] == '\n';
      var text = Unpooled.wrappedBuffer(chunk, 0, ends ? chunk.length - 1 : chunk.length);
      var frame = midMessage ? new ContinuationWebSocketFrame(ends, 0, text) : new TextWebSocketFrame(ends, 0, text);
      midMessage = !ends;
      return channel.writeAndFlush(frame);
    }

    @Override
    public void end() {
      if (midMessage) {
        var _ = channel.write(new ContinuationWebSocketFrame(true, 0, Unpooled.EMPTY_BUFFER));
      }
      closeWith(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE));
    }

    @Override
    public void breakOff() {
      var _ = channel.close();
    }
  }
}
