package dev.keelson.serving.http.h2;

import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.StreamByteDistributor;

/** Resets the ping strikes when data is actually sent, because clients that measure bandwidth ping for each frame. */
record PingResettingDistributor(StreamByteDistributor shares, PingStrikes strikes) implements StreamByteDistributor {
  @Override
  public void updateStreamableBytes(StreamState state) {
    shares.updateStreamableBytes(state);
  }

  @Override
  public void updateDependencyTree(int childStreamId, int parentStreamId, short weight, boolean exclusive) {
    shares.updateDependencyTree(childStreamId, parentStreamId, weight, exclusive);
  }

  @Override
  public boolean distribute(int bytesMax, Writer writer) throws Http2Exception {
    return shares.distribute(bytesMax, (stream, bytes) -> {
      strikes.sent();
      writer.write(stream, bytes);
    });
  }
}
