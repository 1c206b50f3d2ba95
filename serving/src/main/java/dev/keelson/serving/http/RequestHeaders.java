package dev.keelson.serving.http;

import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The headers of a request of HTTP/1.1 or HTTP/2. Names are not case-sensitive. */
public interface RequestHeaders {
  /** Returns the first value of a header, or null. */
  @Nullable String first(String name);

  /** Returns all values of a header, in order. */
  List<String> all(String name);

  /** Returns the distinct names as the client wrote them (in lower case for HTTP/2). */
  Collection<String> names();
}
