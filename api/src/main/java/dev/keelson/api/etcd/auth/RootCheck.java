package dev.keelson.api.etcd.auth;

import dev.keelson.api.etcd.call.Reads;
import dev.keelson.store.auth.User;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Checks whether a caller is the root user of the v3 API. The v2 API has its own users, but while authentication of the
 * v3 API is enabled, only its root may change members through v2, or enable v2 authentication. Thread-safe.
 */
public final class RootCheck {
  private static final CompletableFuture<Boolean> NO = CompletableFuture.completedFuture(false);

  private final Accounts accounts;
  private final Authenticator identification;
  private final Passwords passwords;
  private final Reads reads;

  RootCheck(Accounts accounts, Authenticator identification, Passwords passwords, Reads reads) {
    this.accounts = accounts;
    this.identification = identification;
    this.passwords = passwords;
    this.reads = reads;
  }

  public boolean isAuthEnabled() {
    return accounts.current().enabled();
  }

  public CompletableFuture<Boolean> isRoot(Credentials credentials) {
    if (credentials instanceof Credentials.Password(String name, String password)) {
      return isRootPassword(name, password);
    }
    return switch (identification.caller(credentials)) {
      case Caller.Authenticated(String user) -> CompletableFuture.completedFuture(accounts.current().isRoot(user));
      case Caller.NeedsCatchUp _ -> reads.barrier().thenApply(_ ->
          identification.caller(credentials) instanceof Caller.Authenticated(String user)
          && accounts.current().isRoot(user));
      case Caller.Rejected _ -> NO;
    };
  }

  /** Returns the user of a certificate, if certificates are used for authentication. */
  public Optional<String> userOf(X509Certificate certificate) {
    return identification.caller(new Credentials.Certificate(certificate)) instanceof Caller.Authenticated(String user)
        ? Optional.of(user)
        : Optional.empty();
  }

  /** Hashing is slow, so the password is checked only if the user has the root role. */
  private CompletableFuture<Boolean> isRootPassword(String name, String password) {
    User user = accounts.current().users().get(name);
    return user == null || user.passwordHash().isEmpty() || !accounts.current().isRoot(name)
        ? NO
        : passwords.matches(password, user.passwordHash());
  }
}
