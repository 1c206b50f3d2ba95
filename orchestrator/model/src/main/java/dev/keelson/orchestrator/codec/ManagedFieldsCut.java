package dev.keelson.orchestrator.codec;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Empties {@code metadata.managedFields} in JSON before it is parsed, for readers that do not need them. They are half
 * of a pod, and the more expensive half: their names have escapes, and each new one makes the parser copy its table of
 * names.
 *
 * <p>JSON that is not compact, or has none, is returned as it is. So is a text that ends too early: the parser says
 * what is wrong with it.
 */
public final class ManagedFieldsCut {
  private static final byte[] OBJECT = name("object");
  private static final byte[] METADATA = name("metadata");
  private static final byte[] MANAGED_FIELDS = name("managedFields");
  private static final int NOWHERE = -1;

  private final byte[] json;
  private final int start;
  private final int end;

  private ManagedFieldsCut(byte[] json, int start, int end) {
    this.json = json;
    this.start = start;
    this.end = end;
  }

  public static byte[] ofObject(byte[] json) {
    return new ManagedFieldsCut(json, 0, json.length).cut(0);
  }

  /** Of an event of a watch, which is a part of {@code buffer}. */
  public static byte[] ofEvent(byte[] buffer, int start, int length) {
    var event = new ManagedFieldsCut(buffer, start, start + length);
    return event.cut(event.value(start, OBJECT));
  }

  private byte[] cut(int object) {
    int open = value(value(object, METADATA), MANAGED_FIELDS);
    int close = is(open, '[') ? endOfValue(open) - 1 : NOWHERE;
    if (!is(close, ']')) {
      return Arrays.copyOfRange(json, start, end);
    }
    int head = open + 1 - start;
    var rest = Arrays.copyOfRange(json, start, start + head + end - close);
    System.arraycopy(json, close, rest, head, end - close);
    return rest;
  }

  /** Where the value of a member of the object begins. */
  private int value(int object, byte[] name) {
    int before = is(object, '{') ? object : NOWHERE;
    while (before != NOWHERE) {
      int member = before + 1;
      if (Arrays.equals(json, member, Math.min(member + name.length, end), name, 0, name.length)) {
        return member + name.length;
      }
      int after = endOfValue(member);
      before = is(after, ',') ? after : NOWHERE;
    }
    return NOWHERE;
  }

  /** Where the comma or the closing brace is that follows. */
  private int endOfValue(int from) {
    int depth = 0;
    for (int at = from; at < end; at++) {
      byte next = json[at];
      if (depth == 0 && (next == ',' || next == '}')) {
        return at;
      }
      switch (next) {
        case '"' -> at = closingQuote(at);
        case '{', '[' -> depth++;
        case '}', ']' -> depth--;
        default -> { }
      }
    }
    return NOWHERE;
  }

  private int closingQuote(int opening) {
    int at = opening + 1;
    while (at < end && json[at] != '"') {
      at += json[at] == '\\' ? 2 : 1;
    }
    return at;
  }

  private boolean is(int at, char expected) {
    return at >= start && at < end && json[at] == expected;
  }

  private static byte[] name(String name) {
    return ('"' + name + "\":").getBytes(StandardCharsets.US_ASCII);
  }
}
