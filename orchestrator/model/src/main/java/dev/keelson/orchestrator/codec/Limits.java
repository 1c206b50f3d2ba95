package dev.keelson.orchestrator.codec;

/** The limits of a document. The size of a body is limited where it is received. */
final class Limits {
  /**
   * The maximum nesting. Kubernetes allows 10,000, but tree walks recurse, and this many frames fit every stack. The
   * deepest real documents, CRD schemas, stay below 100.
   */
  static final int DEPTH_MAX = 500;

  /** The maximum number of reported problems, as in sigs.k8s.io/json. */
  static final int PROBLEMS_MAX = 100;

  /** The nodes that YAML aliases may repeat: far more than people write, far less than an alias bomb expands to. */
  static final int YAML_ALIASED_NODES_MAX = 100_000;

  /** The bytes of strings and keys that aliases may repeat, equal to the limit of a request body. */
  static final int YAML_ALIASED_BYTES_MAX = 3 << 20;

  /** Members that merge keys may copy. Nested merge keys copy the same members again at each level. */
  static final int YAML_MERGED_MEMBERS_MAX = 1_000_000;

  /**
   * The total items in a built-in object's lists of structs. An empty item takes two bytes on the wire, and hundreds in
   * memory with its defaults. An object with more would not fit into the store.
   */
  static final int STRUCT_ITEMS_MAX = 100_000;

  static final String TOO_MANY_ITEMS = "the object has more than " + STRUCT_ITEMS_MAX + " items in its lists";

  private Limits() {}
}
