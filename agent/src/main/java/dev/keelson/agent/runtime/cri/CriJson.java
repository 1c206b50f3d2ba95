package dev.keelson.agent.runtime.cri;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.Base64;
import java.util.List;
import java.util.TreeMap;

/** Converts CRI messages by protobuf's JSON mapping. As in crictl, fields with default values are included. */
public final class CriJson {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private CriJson() {}

  public static ObjectNode of(Message message) {
    var object = NODES.objectNode();
    for (var field : message.getDescriptorForType().getFields()) {
      if (field.isMapField()) {
        object.set(field.getJsonName(), map(field, (List<?>) message.getField(field)));
      } else if (field.isRepeated()) {
        var array = object.putArray(field.getJsonName());
        ((List<?>) message.getField(field)).forEach(item -> array.add(value(field, item)));
      } else if (!field.hasPresence() || message.hasField(field)) {
        object.set(field.getJsonName(), value(field, message.getField(field)));
      }
    }
    return object;
  }

  private static ObjectNode map(FieldDescriptor field, List<?> entries) {
    var key = field.getMessageType().findFieldByName("key");
    var value = field.getMessageType().findFieldByName("value");
    var sorted = new TreeMap<String, JsonNode>();
    entries.stream().map(Message.class::cast)
        .forEach(entry -> sorted.put(entry.getField(key).toString(), value(value, entry.getField(value))));
    return NODES.objectNode().setAll(sorted);
  }

  /** The mapping writes 64-bit integers as strings, because JavaScript would round them. */
  private static JsonNode value(FieldDescriptor field, Object value) {
    return switch (value) {
      case Message message -> of(message);
      case EnumValueDescriptor name -> // a newer runtime may send a value that has no name here
          name.getIndex() < 0 ? NODES.numberNode(name.getNumber()) : NODES.textNode(name.getName());
      case Boolean flag -> NODES.booleanNode(flag);
      case Integer number ->
          NODES.numberNode(field.getType() == FieldDescriptor.Type.UINT32 ? Integer.toUnsignedLong(number) : number);
      case Long number when field.getType() == FieldDescriptor.Type.UINT64 ->
          NODES.textNode(Long.toUnsignedString(number));
      case ByteString bytes -> NODES.textNode(Base64.getEncoder().encodeToString(bytes.toByteArray()));
      default -> NODES.textNode(value.toString());
    };
  }
}
