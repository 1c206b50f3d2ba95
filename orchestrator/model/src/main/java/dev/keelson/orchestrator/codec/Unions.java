package dev.keelson.orchestrator.codec;

/**
 * Types that are either a JSON schema or something else: a list of schemas, a boolean, a list of names. For everything
 * except the codec they are any JSON; the codec decodes schemas in them like any struct. All methods take the type's Go
 * name, which error messages contain.
 */
public final class Unions {
  private static final String SCHEMA_OR_LIST = "JSONSchemaPropsOrArray";
  private static final String SCHEMA_OR_BOOL = "JSONSchemaPropsOrBool";
  private static final String SCHEMA_OR_NAMES = "JSONSchemaPropsOrStringArray";
  /** A map of {@code JSONSchemaPropsOrStringArray}. */
  private static final String DEPENDENCIES = "JSONSchemaDependencies";

  private Unions() {}

  /** Whether an object in this place is a schema. */
  static boolean holdsSchema(String goType) {
    return goType.endsWith(SCHEMA_OR_LIST) || holdsBoolean(goType);
  }

  public static boolean isUnion(String goType) {
    return holdsSchema(goType) || holdsNames(goType);
  }

  public static boolean holdsBoolean(String goType) {
    return goType.endsWith(SCHEMA_OR_BOOL);
  }

  public static boolean holdsNames(String goType) {
    return goType.endsWith(SCHEMA_OR_NAMES) || goType.endsWith(DEPENDENCIES);
  }

  /** Returns the protobuf field number of the schema. */
  public static int schemaNumber(String goType) {
    return holdsBoolean(goType) ? 2 : 1;
  }
}
