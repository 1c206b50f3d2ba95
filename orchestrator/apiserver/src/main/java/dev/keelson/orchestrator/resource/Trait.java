package dev.keelson.orchestrator.resource;

/** Special properties of a resource. */
public enum Trait {
  /** An older version of a resource whose current version has a row of its own. */
  ALIAS,
  /** Answered with a warning that names its successor, but not going to be removed. */
  DEPRECATED,

  /** metadata.generation counts changes of the spec. */
  GENERATION,
  /** Deletion waits until the node has ended it. */
  GRACEFUL,
  /** Only stored, in a version that Kubernetes does not serve yet. */
  HIDDEN,
  /** Is forgotten an hour after it was written. */
  HOUR,
  /** Served only if {@code --runtime-config} says so. */
  OPTIONAL,
  /** Deletion without a policy leaves dependents alone. */
  ORPHAN,
  /** Is created with the status that its creator gives it. */
  REPORTED,
  /** An update must name the resourceVersion that it replaces. */
  STRICT,
  /** An update may create. */
  UPSERT
}
