package dev.keelson.api.etcd.auth;

import dev.keelson.api.etcd.answer.EtcdError;

/** The authenticated sender of a request. */
sealed interface Caller {
  /** A caller with a verified name. The user need not exist. */
  record Authenticated(String user) implements Caller {}

  record Rejected(EtcdError why) implements Caller {}

  /** A caller whose token this member can verify only after catching up. */
  record NeedsCatchUp() implements Caller {}
}
