package dev.keelson.api.etcd.v2.auth;

import dev.keelson.base.GoJson;
import java.util.concurrent.CompletableFuture;

/**
 * Serves {@code /v2/auth/enable}, which turns v2 authentication on and off.
 *
 * <p>Without the user root, nobody could turn it off again. Enabling it can race with deleting root, so both operations
 * check again afterwards and undo their change.
 */
final class AuthToggle {
  private final AuthTree tree;
  private final AuthFiles files;
  private final RoleEntries roles;

  AuthToggle(AuthTree tree, AuthFiles files, RoleEntries roles) {
    this.tree = tree;
    this.files = files;
    this.roles = roles;
  }

  byte[] show() {
    return new GoJson().openObject().name("enabled").bool(tree.isEnabled()).closeObject().line();
  }

  CompletableFuture<Void> enable() {
    return files.confirmed().thenCompose(_ -> {
      if (tree.isEnabled()) {
        throw new AuthRefusal(409, "auth: already enabled");
      }
      if (tree.user(User.ROOT).isEmpty()) {
        throw noRootError();
      }
      return tree.role(Role.GUEST.name()).isPresent()
          ? files.setEnabled(true)
          : roles.create(Role.GUEST).thenCompose(_ -> files.setEnabled(true));
    }).thenCompose(_ -> tree.user(User.ROOT).isPresent()
        ? CompletableFuture.completedFuture(null)
        : files.setEnabled(false).thenAccept(_ -> {
          throw noRootError();
        }));
  }

  private static AuthRefusal noRootError() {
    return new AuthRefusal(409, "auth: No root user available, please create one");
  }

  CompletableFuture<Void> disable() {
    return files.confirmed().thenCompose(_ -> {
      if (!tree.isEnabled()) {
        throw new AuthRefusal(409, "auth: already disabled");
      }
      return files.setEnabled(false);
    });
  }
}
