package dev.keelson.raft.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

class TlsMismatchLogTest {
  private final List<String> said = new ArrayList<>();
  private final TlsMismatchLog trouble = new TlsMismatchLog(said::add);

  private final class Receiver extends ChannelInboundHandlerAdapter {
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      trouble.connectionFailed(context, cause);
    }
  }

  @Test
  void a_caller_with_tls_is_named_where_there_is_none_and_hung_up_on() {
    var plain = new EmbeddedChannel(new PeerHttpDecoder(() -> {
      throw new AssertionError("this is no request for a page");
    }, trouble));
    plain.writeInbound(Unpooled.wrappedBuffer(new byte[] {22, 3, 1, 0, 5}));
    assertTrue(said.getFirst().contains("uses TLS, but this member does not"), said.toString());
    assertTrue(!plain.isOpen(), "else it would wait for more");
  }

  @Test
  void a_caller_without_tls_is_named_where_there_is_some() throws Exception {
    SSLEngine engine = SSLContext.getDefault().createSSLEngine();
    engine.setUseClientMode(false);
    var secure = new EmbeddedChannel(new SslHandler(engine), new Receiver());
    secure.writeInbound(Unpooled.wrappedBuffer(new byte[64]));
    assertTrue(said.getFirst().contains("does not use TLS, but this member does"), said.toString());
  }

  @Test
  void certificates_that_do_not_fit_are_said_once_and_transient_failures_never() {
    var channel = new EmbeddedChannel(new Receiver());
    channel.pipeline().fireExceptionCaught(new IOException("reset", new IOException("by peer")));
    assertEquals(List.of(), said);
    channel.pipeline().fireExceptionCaught(new IOException(new SSLHandshakeException("unknown authority")));
    channel.pipeline().fireExceptionCaught(new SSLHandshakeException("unknown authority"));
    assertEquals(1, said.size());
    assertTrue(said.getFirst().contains("(unknown authority): each member needs a certificate"), said.toString());
  }

  @Test
  void other_failures_are_not_blamed_on_certificates() {
    var channel = new EmbeddedChannel(new Receiver());
    channel.pipeline().fireExceptionCaught(new SSLException("Unexpected exception"));
    assertEquals(List.of(), said);
    channel.pipeline().fireExceptionCaught(new SslHandshakeTimeoutException("handshake timed out"));
    assertTrue(said.getFirst().contains("did not finish the TLS handshake in time"), said.toString());
  }
}
