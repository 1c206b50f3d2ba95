package dev.keelson.api.etcd.v2.auth;

import dev.keelson.api.etcd.auth.Passwords;
import dev.keelson.base.GoJson;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.v2.TreePath;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** {@code /v2/auth/users}. */
final class UserEntries implements Entries {
  private final AuthTree tree;
  private final AuthFiles files;
  private final Passwords passwords;

  UserEntries(AuthTree tree, AuthFiles files, Passwords passwords) {
    this.tree = tree;
    this.files = files;
    this.passwords = passwords;
  }

  /** Roles that do not exist are left out. */
  @Override
  public byte[] list() {
    var users = tree.users();
    var json = new GoJson().openObject().name("users");
    if (users.isEmpty()) {
      return json.literal("null").closeObject().line();
    }
    json.openArray();
    users.forEach(user -> write(json, user,
        user.roles().list().stream().flatMap(role -> tree.role(role).stream()).map(AuthTree.Versioned::value)
        .toList()));
    return json.closeArray().closeObject().line();
  }

  @Override
  public byte[] show(String name) {
    var user = existing(name).value();
    var json = new GoJson();
    write(json, user, user.roles().list().stream()
        .map(role -> tree.role(role).orElseThrow(() -> RoleEntries.missing(role)).value()).toList());
    return json.line();
  }

  private static void write(GoJson json, User user, List<Role> roles) {
    json.openObject().name("user").text(user.name());
    if (!roles.isEmpty()) {
      json.name("roles").openArray();
      roles.forEach(role -> role.write(json));
      json.closeArray();
    }
    json.closeObject();
  }

  private AuthTree.Versioned<User> existing(String name) {
    return tree.user(name).orElseThrow(() -> new AuthRefusal(404, "auth: User " + name + " does not exist."));
  }

  /** As in etcd, 201 is only sent for new users without roles. */
  @Override
  public CompletableFuture<Result> put(String name, byte[] json) {
    var desired = User.Desired.read(json);
    if (!desired.name().equals(name)) {
      throw new AuthRefusal(400, "User JSON name does not match the name in the URL");
    }
    if (desired.changesRoles() && !desired.roles().isEmpty()) {
      throw new AuthRefusal(400, "User JSON contains both roles and grant/revoke");
    }
    return files.confirmed().thenCompose(_ -> {
      if (!desired.roles().isEmpty()) {
        return create(desired).thenApply(user -> toJson(200, user));
      }
      return desired.changesRoles() || tree.user(name).isPresent()
          ? change(desired).thenApply(user -> toJson(200, user))
          : create(desired).thenApply(user -> toJson(201, user));
    });
  }

  private static Result toJson(int status, User user) {
    return new Result(status, Bytes.wrap(user.toJson()));
  }

  private CompletableFuture<User> create(User.Desired desired) {
    if (desired.password().isEmpty()) {
      throw new AuthRefusal(400, "auth: Cannot create user " + desired.name() + " with an empty password");
    }
    return passwords.hash(desired.password()).thenCompose(hash -> {
      var user = new User(desired.name(), hash, desired.roles()).withRootRole();
      return files.create(path(user.name()), user.encode()).thenApply(created -> {
        if (!created) {
          throw new AuthRefusal(409, "auth: User " + desired.name() + " already exists.");
        }
        return user;
      });
    });
  }

  /** Updates the user, and retries after a concurrent change. */
  private CompletableFuture<User> change(User.Desired desired) {
    var old = existing(desired.name());
    return hash(desired, old.value()).thenCompose(hash -> {
      var next = old.value().updatedBy(desired, hash);
      if (next.equals(old.value())) {
        throw new AuthRefusal(400, "auth: User not updated. Use grant/revoke/password to update the user.");
      }
      return files.replace(path(next.name()), old.index(), next.encode())
          .thenCompose(replaced -> replaced ? CompletableFuture.completedFuture(next) : change(desired));
    });
  }

  private CompletableFuture<String> hash(User.Desired desired, User old) {
    return Optional.of(desired.password()).filter(password -> !password.isEmpty()).map(passwords::hash)
        .orElseGet(() -> CompletableFuture.completedFuture(old.passwordHash()));
  }

  @Override
  public CompletableFuture<Void> delete(String name) {
    return files.confirmed().thenCompose(_ -> {
      if (name.equals(User.ROOT) && tree.isEnabled()) {
        throw rootIsNeeded();
      }
      Optional<User> old = tree.user(name).map(AuthTree.Versioned::value);
      return files.delete(path(name)).thenCompose(deleted -> deleted && name.equals(User.ROOT) && tree.isEnabled()
          ? restoreRoot(old)
          : CompletableFuture.completedFuture(deleted));
    }).thenAccept(deleted -> {
      if (!deleted) {
        throw new AuthRefusal(404, "auth: User " + name + " does not exist");
      }
    });
  }

  /** Restores root because authentication was enabled concurrently; see {@link AuthToggle}. */
  private CompletableFuture<Boolean> restoreRoot(Optional<User> root) {
    return root.map(user -> files.create(path(user.name()), user.encode()))
        .orElseGet(() -> CompletableFuture.completedFuture(false))
        .thenApply(_ -> {
          throw rootIsNeeded();
        });
  }

  private static AuthRefusal rootIsNeeded() {
    return new AuthRefusal(403, "auth: Cannot delete root user while auth is enabled.");
  }

  private static TreePath path(String name) {
    return AuthTree.USERS.child(Bytes.utf8(name));
  }
}
