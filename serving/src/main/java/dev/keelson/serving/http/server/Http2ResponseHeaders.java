package dev.keelson.serving.http.server;

import dev.keelson.serving.http.Answer;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.Locale;

/** Converts the status and headers of a response to HTTP/2 headers, whose names are in lower case. */
final class Http2ResponseHeaders {
  private Http2ResponseHeaders() {}

  static Http2Headers of(Answer answer) {
    var headers = ofStream(answer);
    return answer.isCounted() ? headers.setInt(HttpHeaderNames.CONTENT_LENGTH, answer.body().length) : headers;
  }

  /** Returns the headers without a Content-Length, for a streamed response. */
  static Http2Headers ofStream(Answer answer) {
    var headers = new DefaultHttp2Headers(false).status(Integer.toString(answer.status()));
    answer.headers().forEach(header -> headers.add(header.name().toLowerCase(Locale.ROOT), header.value()));
    return headers;
  }
}
