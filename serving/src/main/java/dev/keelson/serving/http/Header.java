package dev.keelson.serving.http;

import dev.keelson.serving.http.h1.syntax.ResponseHeadEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A header to be sent. Names may repeat; HTTP/2 gets them in lower case. Constants are encoded only once, so use them
 * where possible.
 */
public final class Header {
  private final String name;
  private final String value;
  private final byte[] line;

  /** Throws IllegalArgumentException if the name or value is invalid, for example has a line break. */
  public Header(String name, String value) {
    this.name = name;
    this.value = value;
    this.line = ResponseHeadEncoder.encodeLine(name, value);
  }

  public static boolean isValidName(String text) {
    return ResponseHeadEncoder.isName(text);
  }

  public String name() {
    return name;
  }

  public String value() {
    return value;
  }

  /** The header encoded for HTTP/1.1. Do not modify the array. */
  public byte[] line() {
    return line;
  }

  /** Converts a map to headers, in its iteration order. */
  public static List<Header> fromMap(Map<String, String> headers) {
    var all = new ArrayList<Header>(headers.size());
    headers.forEach((name, value) -> all.add(new Header(name, value)));
    return all;
  }

  @Override
  public String toString() {
    return name + ": " + value;
  }
}
