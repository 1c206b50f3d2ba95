package dev.keelson.orchestrator.value.frozen;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BigIntegerNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;

/**
 * Walks through a JSON text, and skips its values or reads them as frozen trees. Invalid JSON throws an
 * {@link IllegalArgumentException} that quotes nothing of the text. One parsing call uses an instance.
 *
 * <p>Jackson's parser does not suit the watch cache: it copies its table of member names for each text that has a new
 * one, and every running pod has one in its managedFields.
 */
public final class JsonCursor {
  /** Jackson's limits. */
  private static final int DEPTH_MAX = 1_000;
  private static final int NUMBER_BYTES_MAX = 1_000;
  /** An integer with so many characters fits in a long. */
  private static final int LONG_BYTES = 18;

  private final byte[] json;
  private final TextReader texts;
  private final SubtreeCache known;
  private final TreeBuilder builder = new TreeBuilder();
  private int at;
  private int depth;

  public JsonCursor(byte[] json) {
    this.json = json;
    this.texts = new TextReader(json);
    this.known = new SubtreeCache(json);
  }

  /** The offset of the first byte that has not been read. */
  public int position() {
    return at;
  }

  /** Moves past white space, and returns the next byte; 0 at the end. */
  public int peek() {
    while (at < json.length && json[at] <= ' ' && isBlank(json[at])) {
      at++;
    }
    return at < json.length ? json[at] : 0;
  }

  /** Enters an object; returns whether it has a member. Read its {@link #name}, and then read or skip its value. */
  public boolean firstMember() {
    return enter('{', '}');
  }

  /** After a member: returns whether another one follows, and otherwise leaves the object. */
  public boolean nextMember() {
    return next('}');
  }

  public String name() {
    skipName();
    return texts.name();
  }

  /** Reads the next value as a frozen tree. */
  public JsonNode value() {
    return switch (peek()) {
      case '{', '[' -> container();
      case '"' -> {
        at = texts.scan(at);
        yield texts.text();
      }
      case 't' -> literal("true", BooleanNode.TRUE);
      case 'f' -> literal("false", BooleanNode.FALSE);
      case 'n' -> literal("null", NullNode.instance);
      default -> number();
    };
  }

  /** Checks the next value's syntax without building it. */
  public void skipValue() {
    switch (peek()) {
      case '{' -> {
        for (boolean more = firstMember(); more; more = nextMember()) {
          skipName();
          skipValue();
        }
      }
      case '[' -> {
        for (boolean more = enter('[', ']'); more; more = next(']')) {
          skipValue();
        }
      }
      case '"' -> at = texts.scan(at);
      default -> value();
    }
  }

  /** Checks that only white space is left. */
  public void finish() {
    if (peek() != 0 || at < json.length) {
      throw invalid(at, "the end of the text");
    }
  }

  static IllegalArgumentException invalid(int position, String expected) {
    return new IllegalArgumentException("invalid JSON at byte " + position + ": expected " + expected);
  }

  private JsonNode container() {
    var part = known.at(at);
    if (part != null) {
      at += part.length();
      return part.tree();
    }
    int start = at;
    int created = builder.created();
    var tree = json[at] == '{' ? object() : array();
    if (builder.created() == created) { // all its parts were known, so it is likely to recur
      known.add(start, at, tree);
    }
    return tree;
  }

  private JsonNode object() {
    int mark = builder.mark();
    for (boolean more = firstMember(); more; more = nextMember()) {
      builder.add(name(), value());
    }
    return builder.object(mark);
  }

  private JsonNode array() {
    int mark = builder.mark();
    for (boolean more = enter('[', ']'); more; more = next(']')) {
      builder.add(value());
    }
    return builder.array(mark);
  }

  private void skipName() {
    if (peek() != '"') {
      throw invalid(at, "the name of a member");
    }
    at = texts.scan(at);
    expect(':');
  }

  private boolean enter(char opening, char closing) {
    expect(opening);
    if (++depth > DEPTH_MAX) {
      throw invalid(at, "at most " + DEPTH_MAX + " levels");
    }
    return peek() != closing || next(closing);
  }

  private boolean next(char closing) {
    if (peek() == ',') {
      at++;
      return true;
    }
    expect(closing);
    depth--;
    return false;
  }

  private void expect(char expected) {
    if (peek() != expected) {
      throw invalid(at, "'" + expected + "'");
    }
    at++;
  }

  private JsonNode literal(String word, JsonNode value) {
    for (int i = 0; i < word.length(); i++) {
      if (!consumeIf(word.charAt(i))) {
        throw invalid(at, word);
      }
    }
    return value;
  }

  /** Reads a number as the node class that Jackson would choose, because nodes of different classes are not equal. */
  private JsonNode number() {
    int start = at;
    var _ = consumeIf('-');
    if (!consumeIf('0')) {
      digits();
    }
    int integerEnd = at;
    if (consumeIf('.')) {
      digits();
    }
    if (consumeIf('e') || consumeIf('E')) {
      var _ = consumeIf('+') || consumeIf('-');
      digits();
    }
    if (at - start > NUMBER_BYTES_MAX) {
      throw invalid(start, "a shorter number");
    }
    var text = new String(json, start, at - start, StandardCharsets.ISO_8859_1);
    return at > integerEnd ? DoubleNode.valueOf(Double.parseDouble(text)) : integer(text);
  }

  private static JsonNode integer(String text) {
    if (text.length() > LONG_BYTES && new BigInteger(text).bitLength() >= Long.SIZE) {
      return BigIntegerNode.valueOf(new BigInteger(text));
    }
    long value = Long.parseLong(text);
    return value == (int) value ? IntNode.valueOf((int) value) : LongNode.valueOf(value);
  }

  private void digits() {
    int start = at;
    while (at < json.length && json[at] >= '0' && json[at] <= '9') {
      at++;
    }
    if (at == start) {
      throw invalid(at, "a value");
    }
  }

  private boolean consumeIf(char wanted) {
    if (at == json.length || json[at] != wanted) {
      return false;
    }
    at++;
    return true;
  }

  private static boolean isBlank(byte next) {
    return next == ' ' || next == '\n' || next == '\t' || next == '\r';
  }
}
