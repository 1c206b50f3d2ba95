package dev.keelson.raft.wire;

import dev.keelson.raft.PeerTls;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends an HTTP request to the peer port of another member. Unlike Java's HTTP clients, it can use a unix socket. Each
 * request blocks its caller, and runs on an event loop of its own.
 */
public final class PeerHttpClient extends SimpleChannelInboundHandler<ByteBuf> {
  private static final int RESPONSE_BYTES_MAX = 1 << 20;

  private final String request;
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private final CompletableFuture<String> response = new CompletableFuture<>();

  private PeerHttpClient(String request) {
    this.request = request;
  }

  /** Returns the whole response to a GET, with status line and headers. */
  public static String get(String peerUrl, String path, Optional<PeerTls> tls, Duration timeout) throws IOException {
    return send(peerUrl, "GET " + path, tls, timeout);
  }

  /** Returns the whole response to a POST without a body. */
  public static String post(String peerUrl, String path, Optional<PeerTls> tls, Duration timeout) throws IOException {
    return send(peerUrl, "POST " + path, tls, timeout);
  }

  private static String send(String peerUrl, String request, Optional<PeerTls> tls, Duration timeout)
      throws IOException {
    PeerUrl url = PeerUrl.parse(peerUrl).orElseThrow(() -> new IOException("the URL is malformed"));
    var client = new PeerHttpClient(request);
    try (NettyLoop loop = NettyLoop.start("peer-page", client.response::completeExceptionally)) {
      ChannelFuture _ = new Dialer(loop, 0, tls).connect(url, pipeline -> pipeline.addLast(client))
          .addListener(connecting -> {
            if (!connecting.isSuccess()) {
              client.response.completeExceptionally(connecting.cause());
            }
          });
      return client.response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException failed) {
      throw new IOException(String.valueOf(failed.getCause()), failed);
    } catch (TimeoutException timedOut) {
      throw new IOException("no response within " + timeout.toSeconds() + " s", timedOut);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for " + peerUrl);
    }
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    ChannelFuture _ = context.writeAndFlush(
        Unpooled.copiedBuffer(request + " HTTP/1.0\r\n\r\n", StandardCharsets.US_ASCII));
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) throws IOException {
    if (received.size() + bytes.readableBytes() > RESPONSE_BYTES_MAX) {
      throw new IOException("the response is longer than " + RESPONSE_BYTES_MAX + " bytes");
    }
    received.writeBytes(ByteBufUtil.getBytes(bytes));
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    response.complete(received.toString(StandardCharsets.UTF_8));
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    response.completeExceptionally(cause);
    ChannelFuture _ = context.close();
  }
}
