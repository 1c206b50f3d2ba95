package dev.keelson.api.etcd.auth;

import dev.keelson.api.proto.etcd.AuthenticateRequest;
import dev.keelson.store.auth.AuthState;
import dev.keelson.store.auth.User;
import io.grpc.Attributes;
import java.util.concurrent.CompletableFuture;

/**
 * Lets code in this process verify a user once and then call the services as that user. A token would not do: it
 * expires after minutes, and a JWT also expires when any role changes. Thread-safe.
 */
public final class Logins {
  /** The user of an in-process call. No connection has this attribute, so clients cannot set it. */
  public static final Attributes.Key<String> USER = Attributes.Key.create("user");

  private final Accounts accounts;
  private final AuthService service;

  Logins(Accounts accounts, AuthService service) {
    this.accounts = accounts;
    this.service = service;
  }

  /** Returns users and roles as this member has applied them. */
  public AuthState state() {
    return accounts.current();
  }

  /** Returns the user with that name and password; fails with etcd's error if there is none. */
  public CompletableFuture<User> verify(String name, String password) {
    return service.verify(AuthenticateRequest.newBuilder().setName(name).setPassword(password).build());
  }
}
