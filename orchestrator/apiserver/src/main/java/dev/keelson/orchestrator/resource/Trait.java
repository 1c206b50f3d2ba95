package dev.keelson.orchestrator.resource;

/** Special properties of a resource. */
public enum Trait {
  /** An older version of a resource whose current version has a row of its own. */
  ALIAS,
  /** Responses have a warning that names its successor, although it will not be removed. */
  DEPRECATED,

  /** metadata.generation counts changes of the spec. */
  GENERATION,
  /** Deletion is graceful: it waits until the node has stopped the pod. */
  GRACEFUL,
  /** Only stored, in a version that Kubernetes does not serve yet. */
  HIDDEN,
  /** Objects expire an hour after they are written. */
  HOUR,
  /** A generated name gets no suffix, which would spoil the address that is the name of an IPAddress. */
  LITERAL,
  /** Served only if {@code --runtime-config} says so. */
  OPTIONAL,
  /** Deletion without a policy orphans the dependents. */
  ORPHAN,
  /** A create keeps the status that the client sent. */
  REPORTED,
  /** An update must name the resourceVersion that it replaces. */
  STRICT,
  /** An update may create. */
  UPSERT
}
