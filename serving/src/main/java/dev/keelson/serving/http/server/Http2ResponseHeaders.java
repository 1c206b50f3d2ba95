package dev.keelson.serving.http.server;

import dev.keelson.serving.http.Answer;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.Locale;

/** The headers of an answer as HTTP/2 has them: status among them, names in small letters. */
final class Http2ResponseHeaders {
  private Http2ResponseHeaders() {}

  static Http2Headers of(Answer answer) {
    var headers = ofStream(answer);
    return answer.isCounted() ? headers.setInt(HttpHeaderNames.CONTENT_LENGTH, answer.body().length) : headers;
  }

  /** Of an answer whose body follows in pieces. */
  static Http2Headers ofStream(Answer answer) {
    var headers = new DefaultHttp2Headers(false).status(Integer.toString(answer.status()));
    answer.headers().forEach(header -> headers.add(header.name().toLowerCase(Locale.ROOT), header.value()));
    return headers;
  }
}
