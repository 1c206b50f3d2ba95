package dev.keelson.orchestrator.codec.encode;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.keelson.orchestrator.codec.ProtoCursor;
import dev.keelson.orchestrator.codec.ProtoScalars;
import dev.keelson.orchestrator.schema.ScalarShape;
import dev.keelson.orchestrator.value.Times;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Writes scalar values as protobuf fields; the counterpart of {@link ProtoScalars}. */
final class ProtoScalarWriter {
  private final JsonParser tokens;
  private final ByteSink out;

  ProtoScalarWriter(JsonParser tokens, ByteSink out) {
    this.tokens = tokens;
    this.out = out;
  }

  /** Writes the current token, which must not be null. */
  void write(ScalarShape shape, int number) throws IOException {
    switch (shape) {
      case STRING, DURATION -> text(number);
      case BYTES -> {
        var start = out.length();
        out.write(tokens.getBinaryValue());
        out.wrapAsField(start, ProtoWriter.tag(number));
      }
      case BOOL -> integer(number, tokens.getBooleanValue() ? 1 : 0);
      case INT32, INT64 -> integer(number, tokens.getLongValue());
      case DOUBLE -> floating(number, tokens.getDoubleValue());
      case TIME -> time(number, Times.parse(tokens.getText()).truncatedTo(ChronoUnit.SECONDS));
      case MICRO_TIME -> time(number, Times.parseMicros(tokens.getText()));
      case QUANTITY -> {
        var start = out.length();
        text(1);
        out.wrapAsField(start, ProtoWriter.tag(number));
      }
      case INT_OR_STRING -> intOrString(number);
    }
  }

  /** Writes the current token as a string. It may be a member's name. */
  void text(int number) throws IOException {
    out.varint(ProtoWriter.tag(number));
    out.writePrefixed(tokens.getTextCharacters(), tokens.getTextOffset(), tokens.getTextLength());
  }

  private void integer(int number, long value) {
    out.varint(number << 3 | ProtoCursor.VARINT);
    out.varint(value);
  }

  private void floating(int number, double value) {
    out.varint(number << 3 | ProtoCursor.FIXED64);
    var bits = Double.doubleToLongBits(value);
    for (var shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      out.write((int) (bits >>> shift));
    }
  }

  private void time(int number, Instant time) {
    var start = out.length();
    integer(1, time.getEpochSecond());
    integer(2, time.getNano());
    out.wrapAsField(start, ProtoWriter.tag(number));
  }

  private void intOrString(int number) throws IOException {
    var start = out.length();
    var isText = tokens.currentToken() == JsonToken.VALUE_STRING;
    integer(1, isText ? 1 : 0);
    integer(2, isText ? 0 : tokens.getLongValue());
    if (isText) {
      text(3);
    } else {
      out.varint(ProtoWriter.tag(3));
      out.write(0);
    }
    out.wrapAsField(start, ProtoWriter.tag(number));
  }
}
