package dev.keelson.api.etcd.gateway;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Message;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses requests in proto3's JSON: fields by either name, numbers also as text, bytes in base64, enums by name or
 * number. Unknown fields are ignored.
 */
final class RequestJson {
  /** More than any sensible request needs. Each nested transaction takes three levels. */
  private static final int DEPTH_MAX = 100;

  /** An empty message is two bytes of JSON but takes twenty times that in memory. No transaction needs this many. */
  private static final long TOKENS_MAX = 1_000_000;

  private static final JsonFactory JSON = JsonFactory.builder()
      .streamReadConstraints(
          StreamReadConstraints.builder().maxNestingDepth(DEPTH_MAX).maxTokenCount(TOKENS_MAX).build())
      .build();

  private RequestJson() {}

  /** Parses the first JSON document of a body. An empty body is a request without fields. */
  static Message parseFirst(byte[] body, Message prototype) throws BadJson {
    return read(body, prototype, 1).stream().findFirst().orElse(prototype);
  }

  /** Parses all concatenated JSON documents of a body. */
  static List<Message> parseAll(byte[] body, Message prototype) throws BadJson {
    return read(body, prototype, Integer.MAX_VALUE);
  }

  private static List<Message> read(byte[] body, Message prototype, int countMax) throws BadJson {
    var messages = new ArrayList<Message>();
    try (var parser = JSON.createParser(body)) {
      while (messages.size() < countMax && parser.nextToken() != null) {
        var builder = prototype.newBuilderForType();
        readMessage(parser, builder);
        messages.add(builder.build());
      }
      return messages;
    } catch (JsonEOFException _) {
      throw new BadJson("unexpected EOF");
    } catch (JsonProcessingException malformed) {
      throw new BadJson(reason(malformed, body));
    } catch (CharConversionException _) { // Jackson mistakes leading zero bytes for UTF-32
      throw new BadJson(unexpectedCharacter((char) 0));
    } catch (IOException impossible) { // the body is in memory
      throw new UncheckedIOException(impossible);
    }
  }

  private static String reason(JsonProcessingException malformed, byte[] body) {
    long at = malformed.getLocation() == null ? -1 : malformed.getLocation().getByteOffset();
    return at < 0 || at >= body.length
        ? malformed.getOriginalMessage()
        : unexpectedCharacter((char) (body[(int) at] & 0xff));
  }

  private static String unexpectedCharacter(char first) {
    return "invalid character '" + first + "' looking for beginning of value";
  }

  /** The parser is at the first token of the message, and afterwards at its last one. */
  private static void readMessage(JsonParser parser, Message.Builder into) throws IOException, BadJson {
    if (parser.currentToken() == JsonToken.VALUE_NULL) {
      return;
    }
    if (parser.currentToken() != JsonToken.START_OBJECT) {
      throw new BadJson("json: cannot unmarshal " + kind(parser) + " into Go value of type map[string]json.RawMessage");
    }
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      var field = field(into, parser.currentName());
      parser.nextToken();
      if (field == null) {
        parser.skipChildren();
      } else if (parser.currentToken() != JsonToken.VALUE_NULL) {
        readField(parser, field, into);
      }
    }
  }

  private static @Nullable FieldDescriptor field(Message.Builder into, String name) {
    var type = into.getDescriptorForType();
    var field = type.findFieldByName(name);
    if (field != null) {
      return field;
    }
    return type.getFields().stream().filter(other -> other.getJsonName().equals(name)).findFirst().orElse(null);
  }

  private static void readField(JsonParser parser, FieldDescriptor field, Message.Builder into)
      throws IOException, BadJson {
    if (!field.isRepeated()) {
      into.setField(field, readValue(parser, field, into));
      return;
    }
    if (parser.currentToken() != JsonToken.START_ARRAY) {
      throw new BadJson("json: cannot unmarshal " + kind(parser) + " into Go value of type []json.RawMessage");
    }
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      into.addRepeatedField(field, readValue(parser, field, into));
    }
  }

  private static Object readValue(JsonParser parser, FieldDescriptor field, Message.Builder into)
      throws IOException, BadJson {
    return switch (field.getJavaType()) {
      case MESSAGE -> {
        var inner = into.newBuilderForField(field);
        readMessage(parser, inner);
        yield inner.build();
      }
      case BYTE_STRING -> Base64Text.decode(text(parser, "[]uint8"));
      case STRING -> text(parser, "string");
      case LONG -> number(parser, field);
      case INT -> Math.toIntExact(number(parser, field));
      case BOOLEAN -> bool(parser);
      case ENUM -> constant(parser, field.getEnumType());
      case FLOAT, DOUBLE -> throw new BadJson("unsupported type of request field " + field.getName());
    };
  }

  private static String text(JsonParser parser, String type) throws IOException, BadJson {
    if (parser.currentToken() != JsonToken.VALUE_STRING) {
      throw new BadJson("json: cannot unmarshal " + kind(parser) + " into Go value of type " + type);
    }
    return parser.getText();
  }

  private static long number(JsonParser parser, FieldDescriptor field) throws IOException, BadJson {
    boolean unsigned = field.getType() == FieldDescriptor.Type.UINT64;
    String text = parser.currentToken().isScalarValue() ? parser.getText() : "";
    try {
      return unsigned ? Long.parseUnsignedLong(text) : Long.parseLong(text);
    } catch (NumberFormatException _) {
      if (text.isEmpty()) {
        throw new BadJson("unexpected end of JSON input");
      }
      boolean looksNumeric = text.charAt(0) == '-' || Character.isDigit(text.charAt(0));
      throw new BadJson(looksNumeric
          ? "json: cannot unmarshal number " + text + " into Go value of type " + (unsigned ? "uint64" : "int64")
          : unexpectedCharacter(text.charAt(0)));
    }
  }

  private static boolean bool(JsonParser parser) throws BadJson {
    return switch (parser.currentToken()) {
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      default -> throw new BadJson("json: cannot unmarshal " + kind(parser) + " into Go value of type bool");
    };
  }

  private static Object constant(JsonParser parser, EnumDescriptor type) throws IOException, BadJson {
    if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT) {
      return type.findValueByNumberCreatingIfUnknown(parser.getIntValue());
    }
    String name = text(parser, "string");
    var value = type.findValueByName(name);
    if (value == null) {
      throw new BadJson("unknown value \"" + name + "\" for enum " + goName(type));
    }
    return value;
  }

  /** Go joins the names of nested types into one identifier. */
  private static String goName(GenericDescriptor type) {
    String inPackage = type.getFullName().substring(type.getFile().getPackage().length() + 1);
    return type.getFile().getPackage() + "." + inPackage.replace('.', '_');
  }

  private static String kind(JsonParser parser) {
    return switch (parser.currentToken()) {
      case START_OBJECT -> "object";
      case START_ARRAY -> "array";
      case VALUE_STRING -> "string";
      case VALUE_TRUE, VALUE_FALSE -> "bool";
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> "number";
      default -> "value";
    };
  }
}
