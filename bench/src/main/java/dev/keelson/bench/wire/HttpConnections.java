package dev.keelson.bench.wire;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/** Opens HTTP/1.1 connections, whose listeners run on Netty's event loops. Thread-safe. */
public final class HttpConnections implements AutoCloseable {
  private static final int EVENT_LOOPS = 2;

  /** A thousand clients that connect at once share two cores with the server. */
  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(60);

  private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(EVENT_LOOPS, EpollIoHandler.newFactory());
  private final SslContext tls;

  private HttpConnections(SslContext tls) {
    this.tls = tls;
  }

  /** Returns a pool that trusts the CA certificates in this file. */
  public static HttpConnections secure(Path authorities) throws SSLException {
    return new HttpConnections(SslContextBuilder.forClient().trustManager(authorities.toFile()).build());
  }

  public void open(InetSocketAddress endpoint, HttpListener listener) {
    new Bootstrap()
        .group(loops)
        .channel(EpollSocketChannel.class)
        .option(ChannelOption.TCP_NODELAY, true)
        .handler(new ChannelInitializer<SocketChannel>() {
          @Override
          protected void initChannel(SocketChannel channel) {
            var handshake = tls.newHandler(channel.alloc(), endpoint.getHostString(), endpoint.getPort());
            handshake.setHandshakeTimeoutMillis(HANDSHAKE_TIMEOUT.toMillis());
            channel.pipeline().addLast(handshake, new HttpResponseDecoder(), new ResponseReader(listener));
          }
        })
        .connect(endpoint)
        .addListener(connected -> {
          if (!connected.isSuccess()) {
            listener.onFailure("cannot connect to " + endpoint + ": " + connected.cause());
          }
        });
  }

  @Override
  public void close() {
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  /** Collects the status and body size of each response. */
  private static final class ResponseReader extends ChannelInboundHandlerAdapter {
    private final HttpListener listener;
    private int status;
    private int bodyBytes;

    ResponseReader(HttpListener listener) {
      this.listener = listener;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      listener.onConnected(request -> send(context, request));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (message instanceof HttpResponse head) {
        status = head.status().code();
        bodyBytes = 0;
      }
      if (message instanceof HttpContent chunk) {
        bodyBytes += chunk.content().readableBytes();
        listener.onChunk(chunk.content());
      }
      boolean last = message instanceof LastHttpContent;
      ReferenceCountUtil.release(message);
      if (last) {
        listener.onResponse(status, bodyBytes, request -> send(context, request));
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      listener.onFailure("the server closed the connection");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      listener.onFailure(cause.toString());
      var _ = context.close();
    }

    private static void send(ChannelHandlerContext context, byte[] request) {
      var _ = context.writeAndFlush(Unpooled.wrappedBuffer(request));
    }
  }
}
