package dev.keelson.api.etcd.v2.auth;

import dev.keelson.api.etcd.auth.Credentials;
import dev.keelson.api.etcd.auth.Passwords;
import dev.keelson.api.etcd.auth.RootCheck;
import dev.keelson.api.etcd.page.TextResponses;
import dev.keelson.api.etcd.v2.text.JsonResponses;
import dev.keelson.serving.http.HttpCall;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authorizes requests below {@code /v2}. Thread-safe.
 *
 * <p>As in etcd, only the users of the v2 API protect the v2 keys. Unlike in etcd, while v3 authentication is enabled,
 * changing members needs the v3 root, because a new member receives all data. So does enabling v2 authentication.
 */
public final class V2Guard {
  private static final Logger LOG = LoggerFactory.getLogger(V2Guard.class);
  private static final Set<String> READS = Set.of("GET", "HEAD");
  private static final CompletableFuture<Boolean> YES = CompletableFuture.completedFuture(true);
  private static final CompletableFuture<Boolean> NO = CompletableFuture.completedFuture(false);

  private final AuthTree tree;
  private final Passwords passwords;
  private final RootCheck v3;

  public V2Guard(AuthTree tree, Passwords passwords, RootCheck v3) {
    this.tree = tree;
    this.passwords = passwords;
    this.v3 = v3;
  }

  /** Passes the result of a permission check to {@code then}. Responds with 500 if either fails. */
  public static void decide(HttpCall call, CompletableFuture<Boolean> admitted, Consumer<Boolean> then) {
    var _ = admitted.thenAccept(then).exceptionally(_ -> {
      TextResponses.error(call, 500, "Internal Server Error");
      return null;
    });
  }

  static AuthRefusal insufficientCredentials() {
    return new AuthRefusal(401, "Insufficient credentials");
  }

  /** Whether the file that enables or disables v2 authentication exists. */
  public boolean hasEnabledFile() {
    return tree.hasEnabledFile();
  }

  /** Changes whenever permissions may have changed. */
  public long version() {
    return tree.version();
  }

  /** Whether v2 authentication is disabled. */
  public boolean isAuthDisabled() {
    return !tree.isEnabled();
  }

  /** An operator who has enabled v3 authentication may believe that it protects the v2 keys too. */
  public void warnIfOnlyV3IsProtected() {
    if (isAuthDisabled() && v3.isAuthEnabled()) {
      LOG.warn("authentication is enabled for the v3 API but not for the v2 API: clients without a user can read and"
          + " write /v2/keys; enable v2 users (ETCDCTL_API=2 keelson-etcdctl -u root user add root,"
          + " then auth enable), or start"
          + " with --enable-v2=false");
    }
  }

  /**
   * Whether a request to {@code /v2/keys} is allowed.
   *
   * @param key the rest of the path, including any trailing slash
   * @param recursive whether the request is recursive
   */
  public CompletableFuture<Boolean> mayUse(HttpCall call, String key, boolean recursive) {
    boolean writes = !READS.contains(call.method());
    if (!tree.isEnabled()) {
      return YES;
    }
    return authorize(call, user -> user.roles().list().stream()
        .flatMap(role -> tree.role(role).stream())
        .anyMatch(role -> role.value().permits(key, writes, recursive)), () -> allowsGuest(key, writes));
  }

  /** As in etcd, the patterns of the role guest need not cover everything below the key. */
  private boolean allowsGuest(String key, boolean writes) {
    return tree.role(Role.GUEST.name()).filter(role -> role.value().permits(key, writes, false)).isPresent();
  }

  /** Runs {@code then} if the request to {@code /v2/members} is allowed, and refuses it otherwise. */
  public void admitToMembers(HttpCall call, Runnable then) {
    decide(call, maySeeOrChangeMembers(call), admitted -> {
      if (admitted) {
        then.run();
      } else {
        JsonResponses.message(call, insufficientCredentials().status(), insufficientCredentials().text(), Map.of());
      }
    });
  }

  private CompletableFuture<Boolean> maySeeOrChangeMembers(HttpCall call) {
    if (READS.contains(call.method())) {
      return YES;
    }
    return v3.isAuthEnabled() || isAuthDisabled() ? isV3Root(call) : isRoot(call);
  }

  /** Whether a request to {@code /v2/auth} is allowed. */
  CompletableFuture<Boolean> mayManageUsers(HttpCall call) {
    return tree.isEnabled() ? isRoot(call) : isV3Root(call);
  }

  private CompletableFuture<Boolean> isRoot(HttpCall call) {
    return authorize(call, User::isRoot, () -> false);
  }

  /** Whether the caller is a user that the predicate accepts; {@code guest} decides for callers without credentials. */
  private CompletableFuture<Boolean> authorize(HttpCall call, Predicate<User> permitted, BooleanSupplier guest) {
    if (!call.header("authorization").orElse("").isEmpty()) {
      return CredentialReader.of(call) instanceof Credentials.Password login ? checkPassword(login, permitted) : NO;
    }
    boolean admitted = call.clientCertificates().stream().limit(1).flatMap(own -> v3.userOf(own).stream())
        .flatMap(name -> tree.user(name).stream()).findFirst()
        .map(user -> permitted.test(user.value())).orElseGet(guest::getAsBoolean);
    return admitted ? YES : NO;
  }

  /** Hashing is slow, so the password is checked only if the user has sufficient permissions. */
  private CompletableFuture<Boolean> checkPassword(Credentials.Password login, Predicate<User> permitted) {
    return tree.user(login.user()).map(AuthTree.Versioned::value).filter(permitted)
        .map(user -> passwords.matches(login.password(), user.passwordHash())).orElse(NO);
  }

  private CompletableFuture<Boolean> isV3Root(HttpCall call) {
    return v3.isAuthEnabled() ? v3.isRoot(CredentialReader.of(call)).exceptionally(_ -> false) : YES;
  }
}
