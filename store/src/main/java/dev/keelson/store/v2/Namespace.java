package dev.keelson.store.v2;

/**
 * etcd keeps three trees under one index, so that writes of the cluster itself advance the index that clients see. The
 * ordinals are stored in rows.
 */
public enum Namespace {
  /** What etcd writes about its members, which only advances the index, and the {@link DowngradeMark}. */
  CLUSTER,
  /** What {@code /v2/keys} serves. */
  KEYS,
  /** Users and roles of the v2 API. */
  AUTH
}
