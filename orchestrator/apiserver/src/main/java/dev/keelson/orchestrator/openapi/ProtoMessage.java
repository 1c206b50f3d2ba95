package dev.keelson.orchestrator.openapi;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Encodes a protobuf message. */
final class ProtoMessage {
  private static final int VARINT = 0;
  private static final int LENGTH = 2;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  /** Writes a string field, unless it is empty, which is the default. */
  ProtoMessage text(int number, String text) {
    return text.isEmpty() ? this : element(number, text);
  }

  /** Writes a string even if it is empty, as an element of a repeated field must be. */
  ProtoMessage element(int number, String text) {
    return bytes(number, text.getBytes(StandardCharsets.UTF_8));
  }

  ProtoMessage flag(int number, boolean value) {
    if (value) {
      varint((number << 3) | VARINT);
      out.write(1);
    }
    return this;
  }

  ProtoMessage message(int number, ProtoMessage message) {
    return bytes(number, message.toBytes());
  }

  /** The header of a message of this length. */
  static byte[] start(int number, int length) {
    var start = new ProtoMessage();
    start.varint((number << 3) | LENGTH);
    start.varint(length);
    return start.toBytes();
  }

  byte[] toBytes() {
    return out.toByteArray();
  }

  private ProtoMessage bytes(int number, byte[] bytes) {
    varint((number << 3) | LENGTH);
    varint(bytes.length);
    out.writeBytes(bytes);
    return this;
  }

  private void varint(int value) {
    var rest = value;
    while (rest >= 0x80) {
      out.write((rest & 0x7f) | 0x80);
      rest >>>= 7;
    }
    out.write(rest);
  }
}
