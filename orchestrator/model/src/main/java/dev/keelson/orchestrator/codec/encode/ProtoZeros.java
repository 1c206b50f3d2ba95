package dev.keelson.orchestrator.codec.encode;

import dev.keelson.orchestrator.codec.ProtoCursor;
import dev.keelson.orchestrator.schema.AnyShape;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.MapShape;
import dev.keelson.orchestrator.schema.Member;
import dev.keelson.orchestrator.schema.ScalarShape;
import dev.keelson.orchestrator.schema.Shape;
import dev.keelson.orchestrator.schema.StructShape;
import java.nio.charset.StandardCharsets;

/** What Go writes into protobuf messages for unset values. */
final class ProtoZeros {
  private static final int INITIAL_CAPACITY = 16;
  private static final byte[] ZERO_QUANTITY = {0x0a, 1, '0'};
  private static final byte[] ZERO_INT_OR_STRING = {0x08, 0, 0x10, 0, 0x1a, 0};
  private static final byte[] EMPTY_OBJECT = "{}".getBytes(StandardCharsets.US_ASCII);

  private ProtoZeros() {}

  static byte[] of(Member.Plain member) {
    return switch (member.field().shape()) {
      case ListShape _, MapShape _ -> new byte[0];
      case ScalarShape _, AnyShape _, StructShape _ -> of(member.field().shape(), member.number());
    };
  }

  /** Returns the zero value of a list item or map value, with its tag. */
  static byte[] of(Shape shape, int number) {
    var out = new ByteSink(INITIAL_CAPACITY);
    switch (shape) {
      case AnyShape _, ListShape _, MapShape _ -> out.wrapAsField(0, ProtoWriter.tag(number));
      case StructShape struct -> out.write(ProtoWriter.field(number, EMPTY_OBJECT, struct));
      case ScalarShape scalar -> scalar(scalar, number, out);
    }
    return out.toBytes();
  }

  private static void scalar(ScalarShape scalar, int number, ByteSink out) {
    switch (scalar) {
      case BYTES -> { }
      case BOOL, INT32, INT64 -> {
        out.varint(number << 3 | ProtoCursor.VARINT);
        out.write(0);
      }
      case DOUBLE -> {
        out.varint(number << 3 | ProtoCursor.FIXED64);
        out.write(new byte[Double.BYTES]);
      }
      case STRING, DURATION, TIME, MICRO_TIME -> out.wrapAsField(0, ProtoWriter.tag(number));
      case QUANTITY -> {
        out.write(ZERO_QUANTITY);
        out.wrapAsField(0, ProtoWriter.tag(number));
      }
      case INT_OR_STRING -> {
        out.write(ZERO_INT_OR_STRING);
        out.wrapAsField(0, ProtoWriter.tag(number));
      }
    }
  }
}
