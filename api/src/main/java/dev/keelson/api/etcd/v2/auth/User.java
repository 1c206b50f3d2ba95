package dev.keelson.api.etcd.v2.auth;

import dev.keelson.base.GoJson;
import java.util.List;

/**
 * A user, stored in the tree in etcd's format.
 *
 * @param passwordHash a bcrypt hash
 * @param roles role names; the roles need not exist
 */
record User(String name, String passwordHash, NameList roles) {
  /** This user always has the role of the same name, whatever the tree contains. */
  static final String ROOT = "root";

  /**
   * A request to create or change a user.
   *
   * @param password empty to keep the password
   * @param roles the roles of a new user
   */
  record Desired(String name, String password, NameList roles, NameList grant, NameList revoke) {
    static Desired read(byte[] json) {
      var fields = JsonFields.read(json);
      return new Desired(fields.text("user"), fields.text("password"), fields.names("roles"), fields.names("grant"),
          fields.names("revoke"));
    }

    boolean changesRoles() {
      return !grant.isEmpty() || !revoke.isEmpty();
    }
  }

  static User decode(byte[] json) {
    var fields = JsonFields.read(json);
    return new User(fields.text("user"), fields.text("password"), fields.names("roles")).withRootRole();
  }

  byte[] encode() {
    var json = new GoJson().openObject().name("user").text(name).name("password").text(passwordHash);
    roles.write(json.name("roles"));
    return json.closeObject().bytes();
  }

  User withRootRole() {
    return name.equals(ROOT) && !isRoot()
        ? new User(name, passwordHash, roles.with(NameList.of(List.of(Role.ROOT.name())), _ -> { }))
        : this;
  }

  boolean isRoot() {
    return roles.list().contains(Role.ROOT.name());
  }

  /** Returns the user with the requested role changes and the given password hash. */
  User updatedBy(Desired desired, String hash) {
    var granted = roles.with(desired.grant(), role -> {
      throw new AuthRefusal(409, "auth: Granting duplicate role " + role + " for user " + name);
    });
    return new User(name, hash, granted.without(desired.revoke(), role -> {
      throw new AuthRefusal(409, "auth: Revoking ungranted role " + role + " for user " + name);
    }));
  }

  /** Returns the response to a client that has changed the user. */
  byte[] toJson() {
    var json = new GoJson().openObject().name("user").text(name);
    roles.write(json.name("roles"));
    return json.closeObject().line();
  }
}
