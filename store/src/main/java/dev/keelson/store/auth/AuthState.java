package dev.keelson.store.auth;

import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Users, roles and permissions at one moment.
 *
 * @param enabled whether requests need authentication
 * @param revision the auth revision, which starts at 1 and counts changes
 * @param secret the key for tokens; empty until authentication is first enabled
 */
public record AuthState(
    boolean enabled, long revision, Bytes secret, SortedMap<String, User> users, SortedMap<String, Role> roles) {
  /** The name of the user that must exist, and of the role that has all permissions. */
  public static final String ROOT = "root";

  public static final AuthState INITIAL = new AuthState(false, 1, Bytes.EMPTY, new TreeMap<>(), new TreeMap<>());

  /** Whether the user has the root role, which grants all permissions. */
  public boolean isRoot(String user) {
    return roles(user).contains(ROOT);
  }

  public List<String> roles(String user) {
    return Optional.ofNullable(users.get(user)).map(User::roles).orElse(List.of());
  }

  /** Whether a user may read, or write, every key of a range. */
  public boolean permits(String user, Permission.Kind kind, KeyRange range) {
    return isRoot(user) || permittedRanges(user, kind).contains(range);
  }

  /** Returns the ranges that a user may read, or write, sorted and merged. */
  public List<KeyRange> permitted(String user, Permission.Kind kind) {
    return isRoot(user) ? List.of(KeyRange.ALL) : permittedRanges(user, kind).ranges();
  }

  private PermittedRanges permittedRanges(String user, Permission.Kind kind) {
    List<KeyRange> granted = roles(user).stream()
        .flatMap(name -> Stream.ofNullable(roles.get(name)))
        .flatMap(role -> role.permissions().stream())
        .filter(permission -> permission.kind().allows(kind))
        .map(Permission::range)
        .toList();
    return new PermittedRanges(granted);
  }

  /** Applies a command by etcd's rules. */
  public AuthResult apply(AuthCommand command) {
    return switch (command) {
      case AuthCommand.Enable(var next) -> enable(next);
      case AuthCommand.Disable _ -> to(enabled ? new AuthState(false, revision + 1, secret, users, roles) : this);
      case AuthCommand.AddUser(var name, var hash) -> users.containsKey(name)
          ? refused(AuthRefusal.USER_EXISTS)
          : withUser(new User(name, hash, List.of(), revision + 1));
      case AuthCommand.DeleteUser(var name) -> deleteUser(name);
      case AuthCommand.ChangePassword(var name, var hash) -> changeUser(name, user ->
          new User(name, user.passwordHash().isEmpty() ? "" : hash, user.roles(), revision + 1));
      case AuthCommand.GrantRole(var user, var role) -> grantRole(user, role);
      case AuthCommand.RevokeRole(var user, var role) -> revokeRole(user, role);
      case AuthCommand.AddRole(var name) -> roles.containsKey(name)
          ? refused(AuthRefusal.ROLE_EXISTS)
          : withRole(new Role(name, List.of()));
      case AuthCommand.DeleteRole(var name) -> deleteRole(name);
      case AuthCommand.GrantPermission(var role, var permission) -> grantPermission(role, permission);
      case AuthCommand.RevokePermission(var role, var key, var end) -> revokePermission(role, key, end);
    };
  }

  private AuthResult enable(Bytes next) {
    if (enabled) {
      return to(this);
    }
    if (!users.containsKey(ROOT)) {
      return refused(AuthRefusal.NO_ROOT_USER);
    }
    return isRoot(ROOT)
        ? to(new AuthState(true, revision, next, users, roles))
        : refused(AuthRefusal.NO_ROOT_ROLE);
  }

  private AuthResult deleteUser(String name) {
    if (enabled && name.equals(ROOT)) {
      return refused(AuthRefusal.INVALID_MANAGEMENT);
    }
    if (!users.containsKey(name)) {
      return refused(AuthRefusal.USER_NOT_FOUND);
    }
    var next = new TreeMap<>(users);
    next.remove(name);
    return changed(next, roles);
  }

  /** The root role can be granted even if it does not exist. */
  private AuthResult grantRole(String name, String role) {
    User user = users.get(name);
    if (user == null) {
      return refused(AuthRefusal.USER_NOT_FOUND);
    }
    if (!role.equals(ROOT) && !roles.containsKey(role)) {
      return refused(AuthRefusal.ROLE_NOT_FOUND);
    }
    if (user.roles().contains(role)) {
      return to(this);
    }
    return withUser(user.with(Stream.concat(user.roles().stream(), Stream.of(role)).sorted().toList()));
  }

  private AuthResult revokeRole(String name, String role) {
    if (enabled && name.equals(ROOT) && role.equals(ROOT)) {
      return refused(AuthRefusal.INVALID_MANAGEMENT);
    }
    User user = users.get(name);
    if (user == null) {
      return refused(AuthRefusal.USER_NOT_FOUND);
    }
    return user.roles().contains(role) ? withUser(without(user, role)) : refused(AuthRefusal.ROLE_NOT_GRANTED);
  }

  private AuthResult deleteRole(String name) {
    if (enabled && name.equals(ROOT)) {
      return refused(AuthRefusal.INVALID_MANAGEMENT);
    }
    if (!roles.containsKey(name)) {
      return refused(AuthRefusal.ROLE_NOT_FOUND);
    }
    var nextRoles = new TreeMap<>(roles);
    nextRoles.remove(name);
    var nextUsers = new TreeMap<>(users);
    nextUsers.replaceAll((_, user) -> user.roles().contains(name) ? without(user, name) : user);
    return changed(nextUsers, nextRoles);
  }

  private AuthResult grantPermission(String name, Permission permission) {
    return changeRole(name, role -> {
      var next = new ArrayList<>(role.permissions());
      next.removeIf(known -> known.isFor(permission.key(), permission.rangeEnd()));
      next.add(permission);
      next.sort(Comparator.comparing(Permission::key));
      return new Role(name, next);
    });
  }

  private AuthResult revokePermission(String name, Bytes key, Bytes end) {
    Role role = roles.get(name);
    if (role != null && role.permissions().stream().noneMatch(known -> known.isFor(key, end))) {
      return refused(AuthRefusal.PERMISSION_NOT_GRANTED);
    }
    return changeRole(name, known ->
        new Role(name, known.permissions().stream().filter(permission -> !permission.isFor(key, end)).toList()));
  }

  private static User without(User user, String role) {
    return user.with(user.roles().stream().filter(held -> !held.equals(role)).toList());
  }

  private AuthResult changeUser(String name, UnaryOperator<User> change) {
    User user = users.get(name);
    return user == null ? refused(AuthRefusal.USER_NOT_FOUND) : withUser(change.apply(user));
  }

  private AuthResult changeRole(String name, UnaryOperator<Role> change) {
    Role role = roles.get(name);
    return role == null ? refused(AuthRefusal.ROLE_NOT_FOUND) : withRole(change.apply(role));
  }

  private AuthResult withUser(User user) {
    var next = new TreeMap<>(users);
    next.put(user.name(), user);
    return changed(next, roles);
  }

  private AuthResult withRole(Role role) {
    var next = new TreeMap<>(roles);
    next.put(role.name(), role);
    return changed(users, next);
  }

  private AuthResult changed(Map<String, User> nextUsers, Map<String, Role> nextRoles) {
    return to(new AuthState(enabled, revision + 1, secret, new TreeMap<>(nextUsers), new TreeMap<>(nextRoles)));
  }

  private static AuthResult to(AuthState next) {
    return new AuthResult.To(next);
  }

  private static AuthResult refused(AuthRefusal reason) {
    return new AuthResult.Refused(reason);
  }
}
