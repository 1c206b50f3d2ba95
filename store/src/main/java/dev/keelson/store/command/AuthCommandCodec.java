package dev.keelson.store.command;

import dev.keelson.store.auth.AuthCommand;
import dev.keelson.store.auth.Permission;
import java.util.List;

/** Encodes an {@link AuthCommand} as a byte for its kind, then its fields in the order of the record. */
public final class AuthCommandCodec {
  private static final int ENABLE = 1;
  private static final int DISABLE = 2;
  private static final int ADD_USER = 3;
  private static final int DELETE_USER = 4;
  private static final int CHANGE_PASSWORD = 5;
  private static final int GRANT_ROLE = 6;
  private static final int REVOKE_ROLE = 7;
  private static final int ADD_ROLE = 8;
  private static final int DELETE_ROLE = 9;
  private static final int GRANT_PERMISSION = 10;
  private static final int REVOKE_PERMISSION = 11;

  private static final List<Permission.Kind> KINDS = List.of(Permission.Kind.values());

  private AuthCommandCodec() {}

  static void write(FieldWriter out, AuthCommand command) {
    switch (command) {
      case AuthCommand.Enable(var secret) -> out.octet(ENABLE).bytes(secret);
      case AuthCommand.Disable _ -> out.octet(DISABLE);
      case AuthCommand.AddUser(var name, var hash) -> out.octet(ADD_USER).text(name).text(hash);
      case AuthCommand.DeleteUser(var name) -> out.octet(DELETE_USER).text(name);
      case AuthCommand.ChangePassword(var name, var hash) -> out.octet(CHANGE_PASSWORD).text(name).text(hash);
      case AuthCommand.GrantRole(var user, var role) -> out.octet(GRANT_ROLE).text(user).text(role);
      case AuthCommand.RevokeRole(var user, var role) -> out.octet(REVOKE_ROLE).text(user).text(role);
      case AuthCommand.AddRole(var name) -> out.octet(ADD_ROLE).text(name);
      case AuthCommand.DeleteRole(var name) -> out.octet(DELETE_ROLE).text(name);
      case AuthCommand.GrantPermission(var role, var permission) ->
          write(out.octet(GRANT_PERMISSION).text(role), permission);
      case AuthCommand.RevokePermission(var role, var key, var end) ->
          out.octet(REVOKE_PERMISSION).text(role).bytes(key).bytes(end);
    }
  }

  static AuthCommand read(FieldReader in) {
    int kind = in.octet();
    return switch (kind) {
      case ENABLE -> new AuthCommand.Enable(in.bytes());
      case DISABLE -> new AuthCommand.Disable();
      case ADD_USER -> new AuthCommand.AddUser(in.text(), in.text());
      case DELETE_USER -> new AuthCommand.DeleteUser(in.text());
      case CHANGE_PASSWORD -> new AuthCommand.ChangePassword(in.text(), in.text());
      case GRANT_ROLE -> new AuthCommand.GrantRole(in.text(), in.text());
      case REVOKE_ROLE -> new AuthCommand.RevokeRole(in.text(), in.text());
      case ADD_ROLE -> new AuthCommand.AddRole(in.text());
      case DELETE_ROLE -> new AuthCommand.DeleteRole(in.text());
      case GRANT_PERMISSION -> new AuthCommand.GrantPermission(in.text(), readPermission(in));
      case REVOKE_PERMISSION -> new AuthCommand.RevokePermission(in.text(), in.bytes(), in.bytes());
      default -> throw new IllegalArgumentException("auth command of unknown kind " + kind);
    };
  }

  public static void write(FieldWriter out, Permission permission) {
    out.choice(KINDS, permission.kind()).bytes(permission.key()).bytes(permission.rangeEnd());
  }

  public static Permission readPermission(FieldReader in) {
    return new Permission(in.choice(KINDS), in.bytes(), in.bytes());
  }
}
