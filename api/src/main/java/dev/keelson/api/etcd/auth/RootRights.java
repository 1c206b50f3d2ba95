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
public final class RootRights {
  private static final CompletableFuture<Boolean> NO = CompletableFuture.completedFuture(false);

  private final Accounts accounts;
  private final Identification identification;
  private final Passwords passwords;
  private final Reads reads;

  RootRights(Accounts accounts, Identification identification, Passwords passwords, Reads reads) {
    this.accounts = accounts;
    this.identification = identification;
    this.passwords = passwords;
    this.reads = reads;
  }

  public boolean isAuthEnabled() {
    return accounts.now().enabled();
  }

  public CompletableFuture<Boolean> has(Credentials credentials) {
    if (credentials instanceof Credentials.Password(String name, String password)) {
      return fits(name, password);
    }
    return switch (identification.caller(credentials)) {
      case Caller.Named(String user) -> CompletableFuture.completedFuture(accounts.now().isRoot(user));
      case Caller.Later _ -> reads.confirmed().thenApply(_ ->
          identification.caller(credentials) instanceof Caller.Named(String user) && accounts.now().isRoot(user));
      case Caller.Unknown _ -> NO;
    };
  }

  /** Returns the user of a certificate, if certificates are used for authentication. */
  public Optional<String> named(X509Certificate certificate) {
    return identification.caller(new Credentials.Certificate(certificate)) instanceof Caller.Named(String user)
        ? Optional.of(user)
        : Optional.empty();
  }

  /** Hashing is slow, so the password is checked only if the user has the root role. */
  private CompletableFuture<Boolean> fits(String name, String password) {
    User user = accounts.now().users().get(name);
    return user == null || user.passwordHash().isEmpty() || !accounts.now().isRoot(name)
        ? NO
        : passwords.fits(password, user.passwordHash());
  }
}
