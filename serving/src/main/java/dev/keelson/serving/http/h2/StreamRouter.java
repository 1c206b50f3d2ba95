package dev.keelson.serving.http.h2;

import io.netty.handler.codec.http2.Http2Headers;
import org.jspecify.annotations.Nullable;

/** Chooses the reader of a new stream. Called on the event loop. */
@FunctionalInterface
public interface StreamRouter {
  /** Returns the reader, or null if the stream already has its response. {@code last} means that there is no body. */
  @Nullable StreamReader open(Stream stream, Http2Headers headers, boolean last);
}
