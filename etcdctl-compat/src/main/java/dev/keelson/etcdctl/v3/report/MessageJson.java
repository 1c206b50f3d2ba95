package dev.keelson.etcdctl.v3.report;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.keelson.base.GoJson;
import java.util.Base64;
import java.util.List;
import java.util.Locale;

/**
 * Writes etcd's messages as Go's {@code encoding/json} does, which differs from protobuf's JSON mapping. Fields have
 * their protobuf names and order, and defaults are omitted. Bytes are in base64, enums are numbers, and a oneof becomes
 * {@code "Union":{"TheField":…}}.
 */
public final class MessageJson {
  private MessageJson() {}

  public static void write(GoJson json, Message message) {
    fields(json.openObject(), message).closeObject();
  }

  /** Writes the fields without the braces, for structs that embed a message. */
  public static GoJson fields(GoJson json, Message message) {
    for (var field : message.getDescriptorForType().getFields()) {
      if (field.isRepeated() ? message.getRepeatedFieldCount(field) == 0 : !message.hasField(field)) {
        continue;
      }
      var union = field.getRealContainingOneof();
      if (union == null) {
        value(json.name(field.getName()), field, message.getField(field));
      } else {
        json.name(goName(union.getName())).openObject();
        value(json.name(isPlain(field) ? field.getName() : goName(field.getName())), field, message.getField(field));
        json.closeObject();
      }
    }
    return json;
  }

  /** Whether a oneof's field keeps its protobuf name. In Go, only those that are not messages have a JSON tag. */
  private static boolean isPlain(FieldDescriptor field) {
    return field.getJavaType() != FieldDescriptor.JavaType.MESSAGE;
  }

  private static String goName(String name) {
    var words = new StringBuilder();
    for (var word : List.of(name.split("_"))) {
      words.append(word.substring(0, 1).toUpperCase(Locale.ROOT)).append(word.substring(1));
    }
    return words.toString();
  }

  private static void value(GoJson json, FieldDescriptor field, Object value) {
    switch (value) {
      case List<?> many -> {
        json.openArray();
        many.forEach(each -> value(json, field, each));
        json.closeArray();
      }
      case Message message -> write(json, message);
      case ByteString bytes -> bytes(json, bytes);
      case EnumValueDescriptor choice -> json.number(choice.getNumber());
      case String string -> json.text(string);
      case Long number when field.getType() == FieldDescriptor.Type.UINT64 -> json.unsigned(number);
      case Integer number when field.getType() == FieldDescriptor.Type.UINT32 ->
          json.number(Integer.toUnsignedLong(number));
      default -> json.literal(value.toString());
    }
  }

  public static void bytes(GoJson json, ByteString bytes) {
    json.text(Base64.getEncoder().encode(bytes.toByteArray()));
  }
}
