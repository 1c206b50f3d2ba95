package dev.keelson.serving.http.server;

import dev.keelson.serving.http.BufferedResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.Locale;

/** Converts the status and headers of a response to HTTP/2 headers, whose names are in lower case. */
final class Http2ResponseHeaders {
  private Http2ResponseHeaders() {}

  static Http2Headers of(BufferedResponse response) {
    var headers = ofStream(response);
    return response.sendsContentLength() ? headers.setInt(HttpHeaderNames.CONTENT_LENGTH, response.body().length)
        : headers;
  }

  /** Returns the headers without a Content-Length, for a streamed response. */
  static Http2Headers ofStream(BufferedResponse response) {
    var headers = new DefaultHttp2Headers(false).status(Integer.toString(response.status()));
    response.headers().forEach(header -> headers.add(header.name().toLowerCase(Locale.ROOT), header.value()));
    return headers;
  }
}
