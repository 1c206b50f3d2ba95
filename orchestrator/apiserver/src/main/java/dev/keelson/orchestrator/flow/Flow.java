package dev.keelson.orchestrator.flow;

/**
 * The classification of a request.
 *
 * @param schema the name of its FlowSchema
 * @param level the name of its PriorityLevelConfiguration
 * @param distinguisher the user or the namespace, if the schema distinguishes by one
 * @param schemaUid the UID of the FlowSchema; sent in a response header, as is {@code levelUid}
 */
public record Flow(String schema, String level, String distinguisher, String schemaUid, String levelUid) {
  /** The names of the mandatory schemas, and of their levels. */
  public static final String EXEMPT = "exempt";
  public static final String CATCH_ALL = "catch-all";

  private static final String NIL_UID = "00000000-0000-0000-0000-000000000000";

  /** The flow of requests that were not classified. */
  public static final Flow NONE = new Flow("", "", "", NIL_UID, NIL_UID);
}
