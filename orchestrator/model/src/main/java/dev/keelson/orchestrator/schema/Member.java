package dev.keelson.orchestrator.schema;

/** The position of a field in the protobuf message of its struct. */
public sealed interface Member {
  int number();

  /**
   * A field.
   *
   * @param goType as errors print it, without pointers: {@code int32}, {@code v1.Protocol}
   * @param wrapped whether it is a list wrapped in a message with {@code repeated items = 1}
   * @param pointer whether it is a Go pointer, which is encoded only when set; other fields always are
   */
  record Plain(int number, Field field, String goType, boolean wrapped, boolean pointer) implements Member {}

  /** An embedded struct: a nested message in protobuf, but inlined in JSON. */
  record Embedded(int number, StructShape shape) implements Member {}
}
