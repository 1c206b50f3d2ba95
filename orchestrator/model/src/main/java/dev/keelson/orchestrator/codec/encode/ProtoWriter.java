package dev.keelson.orchestrator.codec.encode;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.keelson.orchestrator.codec.ProtoCursor;
import dev.keelson.orchestrator.codec.Unions;
import dev.keelson.orchestrator.codec.encode.MessageLayout.Inner;
import dev.keelson.orchestrator.codec.encode.MessageLayout.Part;
import dev.keelson.orchestrator.codec.encode.MessageLayout.Slot;
import dev.keelson.orchestrator.schema.AnyShape;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.MapShape;
import dev.keelson.orchestrator.schema.Member;
import dev.keelson.orchestrator.schema.ScalarShape;
import dev.keelson.orchestrator.schema.Shape;
import dev.keelson.orchestrator.schema.StructShape;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Converts the JSON of an object to a protobuf message, without building a tree. The JSON must be in the codec's form:
 * canonical, matching the schema, without white space. One encoding call uses an instance.
 *
 * <p>JSON has its fields in Go's order, and a message in the order of their numbers. So fields are first written as
 * they come, and then copied in order, with the defaults for missing ones.
 */
final class ProtoWriter {
  private static final JsonFactory JSON = new JsonFactoryBuilder()
      .disable(JsonFactory.Feature.INTERN_FIELD_NAMES) // the set of data keys is unbounded
      .build();

  private final byte[] json;
  private final JsonParser tokens;
  private final ByteSink out;
  private final ProtoScalarWriter scalars;

  private ProtoWriter(byte[] json, JsonParser tokens, ByteSink out) {
    this.json = json;
    this.tokens = tokens;
    this.out = out;
    this.scalars = new ProtoScalarWriter(tokens, out);
  }

  /** Encodes the message as a field of another message. */
  static byte[] field(int number, byte[] json, StructShape shape) {
    try (var tokens = JSON.createParser(json)) {
      var out = new ByteSink(json.length);
      tokens.nextToken();
      new ProtoWriter(json, tokens, out).message(shape, number);
      return out.toBytes();
    } catch (IOException broken) {
      throw new UncheckedIOException("failed to parse a stored object as JSON", broken);
    }
  }

  /** Returns the tag of a length-delimited field. */
  static int tag(int number) {
    return number << 3 | ProtoCursor.LENGTH;
  }

  private void struct(MessageLayout layout) throws IOException {
    var start = out.length();
    var offsets = new int[2 * layout.size()];
    while (tokens.nextToken() == JsonToken.FIELD_NAME) {
      var position = layout.shape().position(tokens.currentName());
      var member = layout.field(position);
      if (tokens.nextToken() == JsonToken.VALUE_NULL) {
        continue;
      }
      if (member == null) {
        tokens.skipChildren(); // kind and apiVersion, which the envelope has
        continue;
      }
      offsets[2 * position] = out.length();
      field(member, layout.shape());
      offsets[2 * position + 1] = out.length();
    }
    var end = out.length();
    assemble(layout.parts(), offsets);
    out.cut(start, end);
  }

  /** @param offsets where the value of each field begins and ends; equal if it is absent */
  private void assemble(List<Part> parts, int[] offsets) {
    for (var part : parts) {
      switch (part) {
        case Slot(int position, var absent) -> {
          if (offsets[2 * position] == offsets[2 * position + 1]) {
            out.write(absent.bytes());
          } else {
            out.appendCopy(offsets[2 * position], offsets[2 * position + 1]);
          }
        }
        case Inner(int number, var inner) -> {
          var start = out.length();
          assemble(inner, offsets);
          out.wrapAsField(start, tag(number));
        }
      }
    }
  }

  private void field(Member.Plain member, StructShape outer) throws IOException {
    switch (member.field().shape()) {
      case ListShape _ when member.wrapped() -> texts(member.number());
      case ListShape list -> {
        while (tokens.nextToken() != JsonToken.END_ARRAY) {
          value(list.items(), member.number(), member, outer);
        }
      }
      case MapShape map -> {
        while (tokens.nextToken() == JsonToken.FIELD_NAME) {
          entry(map.values(), member, outer);
        }
      }
      case ScalarShape _, StructShape _, AnyShape _ ->
          value(member.field().shape(), member.number(), member, outer);
    }
  }

  /** Writes a map entry: a message with the key as field 1 and the value as field 2. */
  private void entry(Shape values, Member.Plain member, StructShape outer) throws IOException {
    var start = out.length();
    scalars.text(1);
    tokens.nextToken();
    value(values, 2, member, outer);
    out.wrapAsField(start, tag(member.number()));
  }

  private void value(Shape shape, int number, Member.Plain member, StructShape outer) throws IOException {
    if (tokens.currentToken() == JsonToken.VALUE_NULL) {
      out.write(ProtoZeros.of(shape, number));
      return;
    }
    switch (shape) {
      case ScalarShape scalar -> scalars.write(scalar, number);
      case StructShape struct -> message(struct, number);
      case AnyShape _ when Unions.isUnion(member.goType()) -> union(member.goType(), number, outer);
      case AnyShape _ -> raw(number);
      case ListShape _ -> texts(number);
      case MapShape _ -> throw new IllegalStateException("protobuf has no maps of maps: " + member);
    }
  }

  private void message(StructShape struct, int number) throws IOException {
    var start = out.length();
    struct(MessageLayout.of(struct));
    out.wrapAsField(start, tag(number));
  }

  /** Writes a list of strings wrapped in a message, as its repeated field 1. */
  private void texts(int number) throws IOException {
    var start = out.length();
    while (tokens.nextToken() != JsonToken.END_ARRAY) {
      scalars.text(1);
    }
    out.wrapAsField(start, tag(number));
  }

  /** Writes arbitrary JSON unchanged, wrapped in a message. */
  private void raw(int number) throws IOException {
    var from = (int) tokens.currentTokenLocation().getByteOffset();
    tokens.skipChildren();
    tokens.finishToken();
    var to = (int) tokens.currentLocation().getByteOffset();
    var start = out.length();
    out.write(json, from, to - from);
    out.wrapAsField(start, tag(1));
    out.wrapAsField(start, tag(number));
  }

  /** Writes a union: a schema, a list of schemas or names, or a boolean. */
  private void union(String goType, int number, StructShape schema) throws IOException {
    var start = out.length();
    if (Unions.holdsBoolean(goType)) {
      out.varint(1 << 3 | ProtoCursor.VARINT);
      out.write(tokens.currentToken() == JsonToken.VALUE_FALSE ? 0 : 1);
    }
    if (tokens.currentToken() == JsonToken.START_OBJECT) {
      message(schema, Unions.schemaNumber(goType));
    } else if (tokens.currentToken() == JsonToken.START_ARRAY) {
      while (tokens.nextToken() != JsonToken.END_ARRAY) {
        if (Unions.holdsNames(goType)) {
          scalars.text(2);
        } else {
          message(schema, 2);
        }
      }
    }
    out.wrapAsField(start, tag(number));
  }
}
