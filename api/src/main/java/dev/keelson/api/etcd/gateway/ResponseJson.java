package dev.keelson.api.etcd.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.keelson.base.GoJson;
import dev.keelson.serving.grpc.InProcessCalls;
import dev.keelson.serving.grpc.message.WireMessage;
import java.util.Base64;
import java.util.List;

/**
 * Writes messages in proto3's JSON as etcd's gateway does: fields by their names in the .proto file, in that order;
 * 64-bit numbers as text, bytes in base64, without fields that have their zero value.
 */
final class ResponseJson {
  private ResponseJson() {}

  static DynamicMessage parse(Descriptor type, WireMessage.Whole response) {
    byte[] bytes = InProcessCalls.bytes(response);
    return parse(type, bytes, bytes.length);
  }

  /** Parses the first {@code size} bytes. */
  static DynamicMessage parse(Descriptor type, byte[] bytes, int size) {
    try {
      return DynamicMessage.newBuilder(type).mergeFrom(bytes, 0, size).build();
    } catch (InvalidProtocolBufferException broken) {
      throw new IllegalStateException("the service's response is not a " + type.getName(), broken);
    }
  }

  static GoJson write(GoJson json, Message message) {
    json.openObject();
    for (var field : message.getDescriptorForType().getFields()) {
      if (field.isRepeated()) {
        writeAll(json, field, message);
      } else if (message.hasField(field)) {
        writeValue(json.name(field.getName()), field, message.getField(field));
      }
    }
    return json.closeObject();
  }

  private static void writeAll(GoJson json, FieldDescriptor field, Message message) {
    if (message.getRepeatedFieldCount(field) > 0) {
      json.name(field.getName()).openArray();
      writeValues(json, field, message);
      json.closeArray();
    }
  }

  /** Writes the elements of a repeated field, without brackets. */
  static void writeValues(GoJson json, FieldDescriptor field, Message message) {
    ((List<?>) message.getField(field)).forEach(value -> writeValue(json, field, value));
  }

  static void writeValue(GoJson json, FieldDescriptor field, Object value) {
    switch (value) {
      case Message message -> write(json, message);
      case ByteString bytes -> json.literal('"' + Base64.getEncoder().encodeToString(bytes.toByteArray()) + '"');
      case String text -> json.text(text);
      case Boolean flag -> json.bool(flag);
      case Integer small -> json.literal(
          field.getType() == FieldDescriptor.Type.UINT32 ? Integer.toUnsignedString(small) : small.toString());
      case Long number -> json.literal('"'
          + (field.getType() == FieldDescriptor.Type.UINT64 ? Long.toUnsignedString(number) : number.toString()) + '"');
      case EnumValueDescriptor constant -> json.text(constant.getName());
      default -> throw new IllegalStateException("unsupported type of response field " + field.getFullName());
    }
  }
}
