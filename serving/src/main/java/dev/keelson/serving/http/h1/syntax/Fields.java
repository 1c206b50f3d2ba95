package dev.keelson.serving.http.h1.syntax;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The headers of a request, read directly from the buffer. Names are not case-sensitive. */
public final class Fields {
  private final byte[] bytes;
  /** Four offsets for each header: the start and end of its name, and of its value. */
  private final int[] places;
  private final int used;

  Fields(byte[] bytes, int[] places, int used) {
    this.bytes = bytes;
    this.places = places;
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
      names.add(Latin1.text(bytes, places[at], places[at + 1]));
    }
    return names;
  }

  int heldBytes() {
    return bytes.length;
  }

  int count(String small) {
    int count = 0;
    for (int at = next(small, 0); at >= 0; at = next(small, at + 4)) {
      count++;
    }
    return count;
  }

  /** Whether a comma-separated header with this name contains the word, which must be in lower case. */
  boolean lists(String name, String word) {
    for (int at = next(name, 0); at >= 0; at = next(name, at + 4)) {
      for (int from = places[at + 2], end = places[at + 3]; from < end;) {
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
    return Latin1.same(bytes, first, end, word);
  }

  /** Returns the index of the next header with this name, starting at {@code at}, or -1. */
  private int next(String name, int at) {
    for (int next = at; next < used; next += 4) {
      if (places[next + 1] - places[next] == name.length() && isName(places[next], name)) {
        return next;
      }
    }
    return -1;
  }

  /** Compares a name, ignoring case. Names are ASCII, whose upper and lower case differ in one bit. */
  private boolean isName(int from, String name) {
    for (int at = 0; at < name.length(); at++) {
      char asked = name.charAt(at);
      int here = bytes[from + at];
      if (here != asked && ((here | 0x20) != (asked | 0x20) || (here | 0x20) < 'a' || (here | 0x20) > 'z')) {
        return false;
      }
    }
    return true;
  }

  private String value(int at) {
    return Latin1.text(bytes, places[at + 2], places[at + 3]);
  }
}
