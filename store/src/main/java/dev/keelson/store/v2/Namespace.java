package dev.keelson.store.v2;

/**
 * One of etcd's three v2 trees. They share one index, so the cluster's own writes advance the index that clients see.
 * The ordinals are stored in rows.
 */
public enum Namespace {
  /** etcd's member records, which only advance the index, and the {@link DowngradeMark}. */
  CLUSTER,
  /** The nodes of {@code /v2/keys}. */
  KEYS,
  /** Users and roles of the v2 API. */
  AUTH
}
