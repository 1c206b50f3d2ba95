package dev.keelson.etcdctl.v2.http;

import dev.keelson.base.GoSyntaxException;
import dev.keelson.etcdctl.go.GoUrl;

/** The address of a server. {@code text} is the URL as it was given. */
public record Endpoint(String text, String scheme, String authority, String path) {
  /** Reads a URL; fails with the messages of Go's {@code url.Parse}. */
  public static Endpoint parse(String text) throws HttpException {
    try {
      var url = GoUrl.parse(text);
      return new Endpoint(text, url.scheme(), url.authority(), url.path());
    } catch (GoSyntaxException invalid) {
      throw new HttpException(invalid.text());
    }
  }

  public boolean isSecure() {
    return scheme.equals("https") || scheme.equals("unixs");
  }

  /** Whether the authority names a Unix socket, which must be in the working directory, as in Go. */
  boolean isSocketFile() {
    return scheme.equals("unix") || scheme.equals("unixs");
  }

  String host() {
    var colon = authority.lastIndexOf(':');
    var host = colon > authority.lastIndexOf(']') ? authority.substring(0, colon) : authority;
    return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
  }

  int port() {
    var colon = authority.lastIndexOf(':');
    if (colon > authority.lastIndexOf(']') && colon < authority.length() - 1) {
      return Integer.parseInt(authority.substring(colon + 1));
    }
    return isSecure() ? 443 : 80;
  }
}
