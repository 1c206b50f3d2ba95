package dev.keelson.raft.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.io.IOException;

/** Passes the frames and failures of a connection to its {@link Link}. Runs on the replica's loop. */
final class FrameReceiver extends SimpleChannelInboundHandler<ByteBuf> {
  private final Link link;
  private final TlsMismatchLog tlsMismatchLog;

  FrameReceiver(Link link, TlsMismatchLog tlsMismatchLog) {
    this.link = link;
    this.tlsMismatchLog = tlsMismatchLog;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
    link.received(context.channel(), Frame.decode(bytes));
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    link.onDisconnected(context.channel(), new IOException("connection closed by the peer"));
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    link.onDisconnected(context.channel(), cause);
    tlsMismatchLog.connectionFailed(context, cause);
    ChannelFuture _ = context.close();
  }
}
