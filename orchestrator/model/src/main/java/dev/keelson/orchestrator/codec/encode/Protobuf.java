package dev.keelson.orchestrator.codec.encode;

import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.schema.StructShape;
import java.nio.charset.StandardCharsets;

/**
 * Encodes objects in Kubernetes' protobuf format exactly like Go: four magic bytes, then an envelope (runtime.Unknown)
 * with the kind and the object's message.
 */
public final class Protobuf {
  /** The field number of an envelope's object, and also of a list's items. */
  public static final int MESSAGE = 2;

  private static final int HEAD_BYTES = 64;
  private static final byte[] MAGIC = {'k', '8', 's', 0};

  /** The envelope's empty contentEncoding and contentType, which follow the message. */
  private static final byte[] TAIL = {0x1a, 0, 0x22, 0};

  private Protobuf() {}

  /**
   * Encodes an object without its kind, as a field of an envelope or of a list.
   *
   * @param number {@link #MESSAGE}, or that of the field
   * @param json canonical and without white space, as {@link JsonText#compact} writes what {@link Codec} has read
   * @param shape the shape of a built-in type
   */
  public static byte[] field(int number, byte[] json, StructShape shape) {
    return ProtoWriter.field(number, json, shape);
  }

  /** Adds the magic bytes and the envelope to a message that is encoded as field {@link #MESSAGE}. */
  public static byte[] enveloped(String apiVersion, String kind, byte[] message) {
    var out = new ByteSink(HEAD_BYTES + apiVersion.length() + kind.length() + message.length);
    head(apiVersion, kind, out);
    out.write(message);
    out.write(TAIL);
    return out.toBytes();
  }

  /** Returns the bytes that precede a streamed message. */
  public static byte[] head(String apiVersion, String kind, long messageBytes) {
    var out = new ByteSink(HEAD_BYTES);
    head(apiVersion, kind, out);
    out.write(fieldHead(MESSAGE, messageBytes));
    return out.toBytes();
  }

  /** Returns the bytes that follow a streamed message. */
  public static byte[] tail() {
    return TAIL.clone();
  }

  private static void head(String apiVersion, String kind, ByteSink out) {
    out.write(MAGIC);
    var start = out.length();
    text(1, apiVersion, out);
    text(2, kind, out);
    out.wrapAsField(start, ProtoWriter.tag(1));
  }

  /** Returns the tag and length of a length-delimited field. */
  public static byte[] fieldHead(int number, long valueBytes) {
    var out = new ByteSink(HEAD_BYTES);
    out.varint(ProtoWriter.tag(number));
    out.varint(valueBytes);
    return out.toBytes();
  }

  private static void text(int number, String value, ByteSink out) {
    var start = out.length();
    out.write(value.getBytes(StandardCharsets.UTF_8));
    out.wrapAsField(start, ProtoWriter.tag(number));
  }
}
