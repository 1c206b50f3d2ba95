package dev.keelson.serving.http.server;

import dev.keelson.serving.http.RequestHeaders;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The headers of an HTTP/2 request. Pseudo-headers are left out, except for the host. */
record Http2RequestHeaders(Http2Headers headers) implements RequestHeaders {
  @Override
  public @Nullable String first(String name) {
    var value = headers.get(key(name));
    return value == null ? null : value.toString();
  }

  @Override
  public List<String> all(String name) {
    return headers.getAll(key(name)).stream().map(CharSequence::toString).toList();
  }

  private static String key(String name) {
    return name.equalsIgnoreCase("host") ? ":authority" : name.toLowerCase(Locale.ROOT);
  }

  @Override
  public Collection<String> names() {
    return headers.names().stream().map(CharSequence::toString).filter(name -> !name.startsWith(":")).toList();
  }
}
