package dev.keelson.serving.http.h1;

import dev.keelson.serving.http.RequestHeaders;
import dev.keelson.serving.http.h1.syntax.HeaderFields;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The headers of an HTTP/1.1 request. */
record Http1Headers(HeaderFields fields) implements RequestHeaders {
  @Override
  public @Nullable String first(String name) {
    return fields.first(name);
  }

  @Override
  public List<String> all(String name) {
    return fields.all(name);
  }

  @Override
  public Collection<String> names() {
    return fields.names();
  }
}
