package dev.keelson.serving.http.h2;

import io.netty.handler.codec.http2.Http2Headers;
import org.jspecify.annotations.Nullable;

/** Chooses the reader of a new stream. Called on the event loop. */
@FunctionalInterface
public interface StreamRouter {
  /**
   * Returns the reader of a new stream.
   *
   * @param last whether the request has no body
   * @return null if the stream has been answered and its body is not needed
   */
  @Nullable StreamReader open(Stream stream, Http2Headers headers, boolean last);
}
