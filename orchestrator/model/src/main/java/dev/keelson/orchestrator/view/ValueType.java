package dev.keelson.orchestrator.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.value.IntOrString;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.value.Times;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;

/** Converts between a value in a tree and its Java type. A missing node stands for an absent value, both ways. */
public final class ValueType<T> {
  public static final ValueType<String> STRING = new ValueType<>(node -> node.asText(""), TextNode::valueOf);
  public static final ValueType<Boolean> BOOLEAN = new ValueType<>(JsonNode::asBoolean, BooleanNode::valueOf);
  public static final ValueType<Integer> INT = new ValueType<>(JsonNode::asInt, IntNode::valueOf);
  /** Writes the smallest node that fits, as the codecs do: Jackson's int 1 does not equal its long 1. */
  public static final ValueType<Long> LONG = new ValueType<>(JsonNode::asLong,
      value -> value == value.intValue() ? IntNode.valueOf(value.intValue()) : LongNode.valueOf(value));
  public static final ValueType<Double> DOUBLE = new ValueType<>(JsonNode::asDouble, DoubleNode::valueOf);
  public static final ValueType<byte[]> BYTES = text(Base64.getDecoder()::decode, Base64.getEncoder()::encodeToString);
  public static final ValueType<Instant> TIME = text(ValueType::time, Times::seconds);
  public static final ValueType<Instant> MICRO_TIME = text(ValueType::time, Times::micros);
  public static final ValueType<Quantity> QUANTITY =
      text(text -> text.isEmpty() ? Quantity.ZERO : Quantity.parse(text), Quantity::text);
  public static final ValueType<IntOrString> INT_OR_STRING = new ValueType<>(
      node -> node.isTextual() ? IntOrString.of(node.textValue()) : IntOrString.of(node.asInt()),
      value -> value.isText() ? TextNode.valueOf(value.toString()) : IntNode.valueOf(value.intValue()));
  public static final ValueType<JsonNode> ANY = new ValueType<>(node -> node, node -> node);

  private final Function<JsonNode, T> reader;
  private final Function<T, JsonNode> writer;

  private ValueType(Function<JsonNode, T> reader, Function<T, JsonNode> writer) {
    this.reader = reader;
    this.writer = writer;
  }

  public static <V extends View> ValueType<V> struct(Function<JsonNode, V> view) {
    return new ValueType<>(view, View::json);
  }

  /** Returns the type of an enum. Writing {@code unrecognized} throws, because reading has lost its text. */
  public static <E extends Enum<E>> ValueType<E> enumeration(Function<String, E> parser, E unset, E unrecognized) {
    return new ValueType<>(node -> parser.apply(node.asText("")), value -> {
      if (value == unrecognized) {
        throw new IllegalArgumentException("cannot write an unrecognized "
            + value.getDeclaringClass().getSimpleName() + ": copy its text instead");
      }
      return value == unset ? MissingNode.getInstance() : TextNode.valueOf(value.toString());
    });
  }

  public static <E> ValueType<List<E>> listOf(ValueType<E> items) {
    return new ValueType<>(node -> new ListView<>(node, items), list -> ListView.write(list, items));
  }

  private static <T> ValueType<T> text(Function<String, T> parser, Function<T, String> printer) {
    return new ValueType<>(node -> parser.apply(node.asText("")), value -> TextNode.valueOf(printer.apply(value)));
  }

  /** An invalid time is read as Go's zero time, so that one stored object cannot stop a controller. */
  private static Instant time(String text) {
    try {
      return text.isEmpty() ? Times.ZERO : Times.parse(text);
    } catch (InvalidValue _) {
      return Times.ZERO; // earlier versions accepted the year -1, and stored it as "00-1"
    }
  }

  public T read(JsonNode node) {
    return reader.apply(node);
  }

  public JsonNode write(T value) {
    return writer.apply(value);
  }
}
