package dev.keelson.raft.wire;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.function.Consumer;

/**
 * Reports the first failure of a TLS connection, and passes all failures on. With TLS 1.3, a rejection can follow the
 * handshake. Runs on the connection's event loop.
 */
final class TlsFailures extends ChannelInboundHandlerAdapter {
  private final Consumer<Throwable> report;
  private boolean reported;

  TlsFailures(Consumer<Throwable> report) {
    this.report = report;
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (!reported) {
      reported = true;
      report.accept(cause);
    }
    context.fireExceptionCaught(cause);
  }
}
