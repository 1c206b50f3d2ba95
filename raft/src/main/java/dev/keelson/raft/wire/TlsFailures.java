package dev.keelson.raft.wire;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.function.Consumer;

/** Reports the first failure behind a TLS handler, and passes all on. With TLS 1.3, it may follow the handshake. */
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
