package dev.keelson.api.etcd.v2.auth;

import dev.keelson.base.GoJson;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.v2.TreePath;
import java.util.concurrent.CompletableFuture;

/** {@code /v2/auth/roles}. */
final class RoleEntries implements Entries {
  private final AuthTree tree;
  private final AuthFiles files;

  RoleEntries(AuthTree tree, AuthFiles files) {
    this.tree = tree;
    this.files = files;
  }

  static AuthRefusal missing(String name) {
    return new AuthRefusal(404, "auth: Role " + name + " does not exist.");
  }

  @Override
  public byte[] list() {
    var json = new GoJson().openObject().name("roles").openArray();
    tree.roles().forEach(role -> role.write(json));
    return json.closeArray().closeObject().line();
  }

  @Override
  public byte[] show(String name) {
    return toJson(tree.role(name).orElseThrow(() -> missing(name)).value());
  }

  private static byte[] toJson(Role role) {
    var json = new GoJson();
    role.write(json);
    return json.line();
  }

  @Override
  public CompletableFuture<Result> put(String name, byte[] json) {
    var desired = Role.Desired.read(json);
    if (!desired.role().name().equals(name)) {
      throw new AuthRefusal(400, "Role JSON name does not match the name in the URL");
    }
    if (desired.changes() && desired.role().permitsAny()) {
      throw new AuthRefusal(400, "Role JSON contains both permissions and grant/revoke");
    }
    refuseRoot(name);
    return files.confirmed().thenCompose(_ -> desired.changes()
        ? change(desired).thenApply(role -> new Result(200, Bytes.wrap(toJson(role))))
        : create(desired.role()).thenApply(role -> new Result(201, Bytes.wrap(toJson(role)))));
  }

  CompletableFuture<Role> create(Role role) {
    return files.create(path(role.name()), role.encode()).thenApply(created -> {
      if (!created) {
        throw new AuthRefusal(409, "auth: Role " + role.name() + " already exists.");
      }
      return role;
    });
  }

  /** Updates the role, and retries after a concurrent change. */
  private CompletableFuture<Role> change(Role.Desired desired) {
    var name = desired.role().name();
    var old = tree.role(name).orElseThrow(() -> missing(name));
    var next = old.value().updatedBy(desired);
    if (next.equals(old.value())) {
      throw new AuthRefusal(400, "auth: Role not updated. Use grant/revoke to update the role.");
    }
    return files.replace(path(name), old.index(), next.encode())
        .thenCompose(replaced -> replaced ? CompletableFuture.completedFuture(next) : change(desired));
  }

  @Override
  public CompletableFuture<Void> delete(String name) {
    refuseRoot(name);
    return files.delete(path(name)).thenAccept(deleted -> {
      if (!deleted) {
        throw new AuthRefusal(404, "auth: Role " + name + " doesn't exist.");
      }
    });
  }

  private static void refuseRoot(String name) {
    if (name.equals(Role.ROOT.name())) {
      throw new AuthRefusal(403, "auth: Cannot modify role root: is root role.");
    }
  }

  private static TreePath path(String name) {
    return AuthTree.ROLES.child(Bytes.utf8(name));
  }
}
