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
public final class ManagedFieldsStripper {
  private static final byte[] OBJECT = name("object");
  private static final byte[] METADATA = name("metadata");
  private static final byte[] MANAGED_FIELDS = name("managedFields");
  private static final int NOT_FOUND = -1;

  private final byte[] json;
  private final int start;
  private final int end;

  private ManagedFieldsStripper(byte[] json, int start, int end) {
    this.json = json;
    this.start = start;
    this.end = end;
  }

  /** Returns {@code json} itself if there is nothing to remove. */
  public static byte[] stripObject(byte[] json) {
    return new ManagedFieldsStripper(json, 0, json.length).cut(0);
  }

  /** Removes managedFields from the watch event in a range of {@code buffer}. */
  public static byte[] stripEvent(byte[] buffer, int start, int length) {
    var event = new ManagedFieldsStripper(buffer, start, start + length);
    return event.cut(event.value(start, OBJECT));
  }

  private byte[] cut(int object) {
    int list = value(value(object, METADATA), MANAGED_FIELDS);
    int after = hasByte(list, '[') ? endOfValue(list) : NOT_FOUND;
    if (!hasByte(after - 1, ']')) {
      return start == 0 && end == json.length ? json : Arrays.copyOfRange(json, start, end);
    }
    int member = list - MANAGED_FIELDS.length;
    if (hasByte(member - 1, ',')) {
      return without(member - 1, after);
    }
    return without(member, hasByte(after, ',') ? after + 1 : after);
  }

  private byte[] without(int from, int to) {
    var rest = Arrays.copyOfRange(json, start, end - (to - from));
    System.arraycopy(json, to, rest, from - start, end - to);
    return rest;
  }

  /** Returns where the value of a member of the object begins. */
  private int value(int object, byte[] name) {
    int before = hasByte(object, '{') ? object : NOT_FOUND;
    while (before != NOT_FOUND) {
      int member = before + 1;
      if (Arrays.equals(json, member, Math.min(member + name.length, end), name, 0, name.length)) {
        return member + name.length;
      }
      int after = endOfValue(member);
      before = hasByte(after, ',') ? after : NOT_FOUND;
    }
    return NOT_FOUND;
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
    return NOT_FOUND;
  }

  private int closingQuote(int opening) {
    int at = opening + 1;
    while (at < end && json[at] != '"') {
      at += json[at] == '\\' ? 2 : 1;
    }
    return at;
  }

  private boolean hasByte(int at, char expected) {
    return at >= start && at < end && json[at] == expected;
  }

  private static byte[] name(String name) {
    return ('"' + name + "\":").getBytes(StandardCharsets.US_ASCII);
  }
}
