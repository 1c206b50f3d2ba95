package dev.keelson.orchestrator.schema;

/** The position of a field in the protobuf message of its struct. */
public sealed interface Member {
  /** The field number. */
  int number();

  /**
   * A field.
   *
   * @param goType as errors print it, without pointers: {@code int32}, {@code v1.Protocol}
   * @param wrapped a list that is a message with {@code repeated items = 1}, where others repeat the field
   * @param pointer only on the wire when it is set, other than what is no pointer to Go
   */
  record Plain(int number, Field field, String goType, boolean wrapped, boolean pointer) implements Member {}

  /** An embedded struct: a message of its own here, whose fields stand among the outer ones in JSON. */
  record Embedded(int number, StructShape shape) implements Member {}
}
