package dev.keelson.serving.http.h1.syntax;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The headers of a request, read directly from the buffer. Names are not case-sensitive. */
public final class HeaderFields {
  private final byte[] bytes;
  /** Four offsets for each header: the start and end of its name, and of its value. */
  private final int[] offsets;
  private final int used;

  HeaderFields(byte[] bytes, int[] offsets, int used) {
    this.bytes = bytes;
    this.offsets = offsets;
    this.used = used;
  }

  /** Returns the first value of a header, or null. */
  public @Nullable String first(String name) {
    int at = next(name, 0);
    return at < 0 ? null : value(at);
  }

  /** Returns all values of a header, in order. */
  public List<String> all(String name) {
    var values = new ArrayList<String>(1);
    for (int at = next(name, 0); at >= 0; at = next(name, at + 4)) {
      values.add(value(at));
    }
    return values;
  }

  /** Returns the distinct names, as the client first wrote them. */
  public Collection<String> names() {
    var names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (int at = 0; at < used; at += 4) {
      names.add(Latin1.text(bytes, offsets[at], offsets[at + 1]));
    }
    return names;
  }

  int heldBytes() {
    return bytes.length;
  }

  int count(String lowerName) {
    int count = 0;
    for (int at = next(lowerName, 0); at >= 0; at = next(lowerName, at + 4)) {
      count++;
    }
    return count;
  }

  /** Whether a comma-separated header with this name contains the word, which must be in lower case. */
  boolean containsToken(String name, String word) {
    for (int at = next(name, 0); at >= 0; at = next(name, at + 4)) {
      for (int from = offsets[at + 2], end = offsets[at + 3]; from < end;) {
        int to = from;
        while (to < end && bytes[to] != ',') {
          to++;
        }
        if (isWord(from, to, word)) {
          return true;
        }
        from = to + 1;
      }
    }
    return false;
  }

  private boolean isWord(int from, int to, String word) {
    int first = from;
    int end = to;
    while (first < end && Latin1.isBlank(bytes[first])) {
      first++;
    }
    while (end > first && Latin1.isBlank(bytes[end - 1])) {
      end--;
    }
    return Latin1.equalsIgnoreCase(bytes, first, end, word);
  }

  /** Returns the index of the next header with this name, starting at {@code at}, or -1. */
  private int next(String name, int at) {
    for (int next = at; next < used; next += 4) {
      if (offsets[next + 1] - offsets[next] == name.length() && isName(offsets[next], name)) {
        return next;
      }
    }
    return -1;
  }

  /** Compares a name, ignoring case. Names are ASCII, whose upper and lower case differ in one bit. */
  private boolean isName(int from, String name) {
    for (int at = 0; at < name.length(); at++) {
      char expected = name.charAt(at);
      int actual = bytes[from + at];
      if (actual != expected
          && ((actual | 0x20) != (expected | 0x20) || (actual | 0x20) < 'a' || (actual | 0x20) > 'z')) {
        return false;
      }
    }
    return true;
  }

  private String value(int at) {
    return Latin1.text(bytes, offsets[at + 2], offsets[at + 3]);
  }
}
