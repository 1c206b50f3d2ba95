package dev.keelson.bench.wire;

import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;

/** The client of one HTTP/1.1 connection. The connection's event loop calls it, and {@code wire} sends a request. */
public interface HttpListener {
  void onConnected(Consumer<byte[]> wire);

  void onResponse(int status, int bodyBytes, Consumer<byte[]> wire);

  void onFailure(String why);

  default void onChunk(ByteBuf content) {}
}
