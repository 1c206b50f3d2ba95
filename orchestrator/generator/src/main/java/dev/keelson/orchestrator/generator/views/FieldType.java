package dev.keelson.orchestrator.generator.views;

/** The type of a field, with Go's aliases resolved. */
sealed interface FieldType {
  /** The scalar types, named like the constants of the model's {@code ValueType}. */
  enum Scalar implements FieldType {
    STRING("String"),
    BOOLEAN("Boolean"),
    INT("Integer"),
    LONG("Long"),
    DOUBLE("Double"),
    BYTES("byte[]"),
    TIME("Instant"),
    MICRO_TIME("Instant"),
    QUANTITY("Quantity"),
    INT_OR_STRING("IntOrString"),
    ANY("JsonNode");

    private final String javaType;

    Scalar(String javaType) {
      this.javaType = javaType;
    }
  }

  record Struct(TypeName name) implements FieldType {}

  record Enumeration(TypeName name) implements FieldType {}

  record ListOf(FieldType items) implements FieldType {}

  record MapOf(FieldType values) implements FieldType {}

  /** Returns the Java type as a type argument in the code of {@code user}. */
  default String boxed(TypeName user) {
    return switch (this) {
      case Scalar scalar -> scalar.javaType;
      case Struct(var name) -> name.referenceFrom(user);
      case Enumeration(var name) -> name.referenceFrom(user);
      case ListOf(var items) -> "List<" + items.boxed(user) + ">";
      case MapOf(var values) -> "Map<String, " + values.boxed(user) + ">";
    };
  }

  /** The expression for its {@code ValueType}. */
  default String valueType(TypeName user) {
    return switch (this) {
      case Scalar scalar -> "ValueType." + scalar.name();
      case Struct _, Enumeration _ -> boxed(user) + ".VALUES";
      case ListOf(var items) -> "ValueType.listOf(" + items.valueType(user) + ")";
      case MapOf _ -> throw new IllegalArgumentException(user + " has a map in a list or map: add that to ValueType");
    };
  }
}
