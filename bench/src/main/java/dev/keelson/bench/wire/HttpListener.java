package dev.keelson.bench.wire;

import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;

/** The client of one HTTP/1.1 connection. The connection's event loop calls it, and {@code wire} sends a request. */
public interface HttpListener {
  void connected(Consumer<byte[]> wire);

  void answered(int status, int bodyBytes, Consumer<byte[]> wire);

  void broken(String why);

  default void piece(ByteBuf content) {}
}
