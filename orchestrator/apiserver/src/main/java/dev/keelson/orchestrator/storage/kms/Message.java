package dev.keelson.orchestrator.storage.kms;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.util.List;

/** A protobuf message, by field number. KMS v2 needs only bytes, strings, one map and one enum. */
record Message(UnknownFieldSet fields) {
  static final Message EMPTY = new Message(UnknownFieldSet.getDefaultInstance());

  static Message parse(byte[] bytes) throws InvalidProtocolBufferException {
    return new Message(UnknownFieldSet.parseFrom(bytes));
  }

  byte[] encode() {
    return fields.toByteArray();
  }

  ByteString bytes(int number) {
    var values = fields.getField(number).getLengthDelimitedList();
    return values.isEmpty() ? ByteString.EMPTY : values.getLast();
  }

  String text(int number) {
    return bytes(number).toStringUtf8();
  }

  long integer(int number) {
    var values = fields.getField(number).getVarintList();
    return values.isEmpty() ? 0 : values.getLast();
  }

  /** The entries of a map, still encoded. */
  List<ByteString> entries(int number) {
    return fields.getField(number).getLengthDelimitedList();
  }

  Message with(int number, byte[] value) {
    return with(number, List.of(ByteString.copyFrom(value)));
  }

  Message with(int number, String value) {
    return with(number, List.of(ByteString.copyFromUtf8(value)));
  }

  Message with(int number, List<ByteString> values) {
    var field = Field.newBuilder();
    values.forEach(field::addLengthDelimited);
    return with(number, field.build());
  }

  Message with(int number, long value) {
    return with(number, Field.newBuilder().addVarint(value).build());
  }

  private Message with(int number, Field field) {
    return new Message(fields.toBuilder().addField(number, field).build());
  }
}
