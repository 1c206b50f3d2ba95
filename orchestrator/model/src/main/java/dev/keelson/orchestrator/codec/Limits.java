package dev.keelson.orchestrator.codec;

/** The limits of a document. The size of a body is limited where it is received. */
final class Limits {
  /**
   * Levels of a document. Kubernetes allows 10,000, which its own types never need; walks over trees recurse, and this
   * many frames fit every stack. Schemas of custom resources, the deepest documents, stay below 100.
   */
  static final int DEPTH_MAX = 500;

  /** As in Kubernetes (sigs.k8s.io/json): a client that gets so much wrong learns nothing from more. */
  static final int PROBLEMS_MAX = 100;

  /**
   * Nodes that aliases of a YAML document may repeat. Far above what people write, far below what a bomb of aliases
   * expands to.
   */
  static final int YAML_ALIASED_NODES_MAX = 100_000;

  /** Bytes of texts and keys that aliases may repeat: as many as the body of a request may have. */
  static final int YAML_ALIASED_BYTES_MAX = 3 << 20;

  /** Members that merge keys may copy. Nested merge keys copy the same members again at each level. */
  static final int YAML_MERGED_MEMBERS_MAX = 1_000_000;

  /**
   * Items of all lists of structs in an object of a built-in kind. An empty one takes two bytes on the wire, and
   * hundreds in memory with its defaults. An object with more would not fit into the store.
   */
  static final int STRUCT_ITEMS_MAX = 100_000;

  static final String TOO_MANY_ITEMS = "the object has more than " + STRUCT_ITEMS_MAX + " items in its lists";

  private Limits() {}
}
