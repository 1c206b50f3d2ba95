package dev.keelson.orchestrator.rules.check;

/** The ways in which Kubernetes validates the metadata of some kinds differently. */
public enum MetadataRule {
  /** Finalizers need no slash in their names, as in custom resources. */
  ANY_FINALIZERS,
  /** The metadata of a new object is only checked when everything else is valid. */
  CHECKED_LAST,
  /** An invalid name is only reported when everything else is valid. */
  NAME_CHECKED_LAST,
  /** The name of a new object must be a DNS label, because it becomes part of the host names of pods. */
  HOST_NAME,
  /** An update validates a changed {@code generateName} by the kind's rule for names. */
  PREFIX_RECHECKED,
  /** Extends {@link #PREFIX_RECHECKED} to updates of the status. */
  STATUS_RECHECKS_PREFIX,
  /** An update of the status accepts finalizers without a slash. */
  STATUS_IGNORES_FINALIZERS
}
