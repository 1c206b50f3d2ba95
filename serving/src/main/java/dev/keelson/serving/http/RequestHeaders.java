package dev.keelson.serving.http;

import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The headers of a request of HTTP/1.1 or HTTP/2. Names are not case-sensitive. */
public interface RequestHeaders {
  /** Null when there is none. */
  @Nullable String first(String name);

  /** In order; empty when there is none. */
  List<String> all(String name);

  /** Each once, as the client wrote it (HTTP/2: in small letters). */
  Collection<String> names();
}
