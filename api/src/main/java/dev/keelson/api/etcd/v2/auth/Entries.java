package dev.keelson.api.etcd.v2.auth;

import dev.keelson.store.model.Bytes;
import java.util.concurrent.CompletableFuture;

/** The operations on users or on roles. Thread-safe. Each may fail with {@link AuthRefusal}. */
interface Entries {
  /** A successful response. */
  record Result(int status, Bytes body) {}

  byte[] list();

  byte[] show(String name);

  /** Creates or changes an entry. */
  CompletableFuture<Result> put(String name, byte[] json);

  CompletableFuture<Void> delete(String name);
}
