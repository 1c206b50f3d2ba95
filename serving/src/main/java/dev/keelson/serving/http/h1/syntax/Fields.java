package dev.keelson.serving.http.h1.syntax;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The headers of a request, read directly from the buffer. Names are not case-sensitive. */
public final class Fields {
  private final byte[] bytes;
  /** Four for each: where name and value begin and end. */
  private final int[] places;
  private final int used;

  Fields(byte[] bytes, int[] places, int used) {
    this.bytes = bytes;
    this.places = places;
    this.used = used;
  }

  /** The first of that name. */
  public @Nullable String first(String name) {
    int at = next(name, 0);
    return at < 0 ? null : value(at);
  }

  /** All of that name, in order. */
  public List<String> all(String name) {
    var values = new ArrayList<String>(1);
    for (int at = next(name, 0); at >= 0; at = next(name, at + 4)) {
      values.add(value(at));
    }
    return values;
  }

  /** Each once, as the client wrote it first. */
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

  /** Whether the word, in small letters, is in the list that all headers of that name are together. */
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

  /** -1 when there is none from {@code at} on. */
  private int next(String name, int at) {
    for (int next = at; next < used; next += 4) {
      if (places[next + 1] - places[next] == name.length() && isName(places[next], name)) {
        return next;
      }
    }
    return -1;
  }

  /** Names are tokens: of ASCII, in which the letters of both sizes differ in one bit. */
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
