package dev.keelson.orchestrator.codec;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Removes {@code metadata.managedFields} from JSON before it is parsed, for readers that do not need them. They are
 * half of a pod, and the more expensive half: their names have escapes, and each new one makes the parser copy its
 * table of names. No empty list is left, because an update with one resets the object's field managers.
 *
 * <p>JSON that is not compact, is truncated or has no managedFields is returned unchanged.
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

  /** Returns {@code json} itself if there is nothing to remove. */
  public static byte[] ofObject(byte[] json) {
    return new ManagedFieldsCut(json, 0, json.length).cut(0);
  }

  /** Removes managedFields from the watch event in a range of {@code buffer}. */
  public static byte[] ofEvent(byte[] buffer, int start, int length) {
    var event = new ManagedFieldsCut(buffer, start, start + length);
    return event.cut(event.value(start, OBJECT));
  }

  private byte[] cut(int object) {
    int list = value(value(object, METADATA), MANAGED_FIELDS);
    int after = is(list, '[') ? endOfValue(list) : NOWHERE;
    if (!is(after - 1, ']')) {
      return start == 0 && end == json.length ? json : Arrays.copyOfRange(json, start, end);
    }
    int member = list - MANAGED_FIELDS.length;
    if (is(member - 1, ',')) {
      return without(member - 1, after);
    }
    return without(member, is(after, ',') ? after + 1 : after);
  }

  private byte[] without(int from, int to) {
    var rest = Arrays.copyOfRange(json, start, end - (to - from));
    System.arraycopy(json, to, rest, from - start, end - to);
    return rest;
  }

  /** Returns where the value of a member of the object begins. */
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

  /** Returns the index of the comma or closing brace after the value. */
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
