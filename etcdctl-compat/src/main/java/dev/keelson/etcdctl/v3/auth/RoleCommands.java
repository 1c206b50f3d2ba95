package dev.keelson.etcdctl.v3.auth;

import dev.keelson.api.proto.auth.Permission;
import dev.keelson.api.proto.etcd.AuthRoleAddRequest;
import dev.keelson.api.proto.etcd.AuthRoleDeleteRequest;
import dev.keelson.api.proto.etcd.AuthRoleGetRequest;
import dev.keelson.api.proto.etcd.AuthRoleGrantPermissionRequest;
import dev.keelson.api.proto.etcd.AuthRoleListRequest;
import dev.keelson.api.proto.etcd.AuthRoleRevokePermissionRequest;
import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.v3.client.Rpcs;
import dev.keelson.etcdctl.v3.kv.KeyRange;
import dev.keelson.etcdctl.v3.session.Session;
import dev.keelson.etcdctl.v3.session.Words;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The {@code role} commands. */
final class RoleCommands {
  private static final List<Flag> RANGE = List.of(
      Flag.bool("from-key", "apply to <key> and all keys that sort after it"),
      Flag.bool("prefix", "apply to all keys that start with <key>"));

  private RoleCommands() {}

  static @Nullable Command<Session> find(String path) {
    return switch (path) {
      case "role add" -> new Command<>(
          path, "<role name>", "Create a role", List.of(), List.of("etcdctl role add readers"), RoleCommands::add);
      case "role delete" -> new Command<>(
          path, "<role name>", "Delete a role", List.of(), List.of("etcdctl role delete readers"),
          RoleCommands::delete);
      case "role get" -> new Command<>(
          path, "<role name>", "Show the permissions of a role", List.of(),
          List.of("etcdctl role get readers"), RoleCommands::show);
      case "role list" -> new Command<>(
          path, "", "List the roles", List.of(), List.of("etcdctl role list"), RoleCommands::list);
      case "role grant-permission" -> new Command<>(
          path, "[options] <role name> <permission type> <key> [endkey]",
          "Grant a role read, write or readwrite permission on a key or range", RANGE,
          List.of("etcdctl role grant-permission readers read /colour/ --prefix"), RoleCommands::grant);
      case "role revoke-permission" -> new Command<>(
          path, "<role name> <key> [endkey]", "Revoke a role's permission on a key or range", RANGE,
          List.of("etcdctl role revoke-permission readers /colour/ --prefix"), RoleCommands::revoke);
      default -> null;
    };
  }

  private static void add(Session session) throws InterruptedException {
    var role = UserCommands.requireArguments(session, 1, "role add command requires role name as its argument")
        .getFirst();
    var response = session.callOnce(Rpcs.roleAdd(), AuthRoleAddRequest.newBuilder().setName(role).build());
    session.report(new DoneReport(response, response.getHeader(), "Role " + role + " created"));
  }

  private static void delete(Session session) throws InterruptedException {
    var role = UserCommands.requireArguments(session, 1, "role delete command requires role name as its argument")
        .getFirst();
    var response = session.callOnce(Rpcs.roleDelete(), AuthRoleDeleteRequest.newBuilder().setRole(role).build());
    session.report(new DoneReport(response, response.getHeader(), "Role " + role + " deleted"));
  }

  private static void show(Session session) throws InterruptedException {
    var role = UserCommands.requireArguments(session, 1, "role get command requires role name as its argument")
        .getFirst();
    session.report(new RoleReport(
        role, session.callWithRetry(Rpcs.roleGet(), AuthRoleGetRequest.newBuilder().setRole(role).build())));
  }

  private static void list(Session session) throws InterruptedException {
    UserCommands.requireArguments(session, 0, "role list command requires no arguments");
    session.report(new RolesReport(session.callWithRetry(Rpcs.roleList(), AuthRoleListRequest.getDefaultInstance())));
  }

  private static void grant(Session session) throws InterruptedException {
    var words = session.words();
    if (words.size() < 3) {
      throw Failure.badArguments(
          "role grant command requires role name, permission type, and key [endkey] as its argument");
    }
    var type = type(words.get(1));
    var range = range(session, words.subList(2, words.size()));
    var permission = Permission.newBuilder().setPermType(type).setKey(range.key()).setRangeEnd(range.end());
    var role = words.getFirst();
    var response = session.callOnce(
        Rpcs.roleGrantPermission(),
        AuthRoleGrantPermissionRequest.newBuilder().setName(role).setPerm(permission).build());
    session.report(new DoneReport(response, response.getHeader(), "Role " + role + " updated"));
  }

  private static Permission.Type type(String text) {
    return switch (text.toUpperCase(Locale.ROOT)) {
      case "READ" -> Permission.Type.READ;
      case "WRITE" -> Permission.Type.WRITE;
      case "READWRITE" -> Permission.Type.READWRITE;
      default -> throw Failure.badArguments("invalid permission type: " + text);
    };
  }

  private static void revoke(Session session) throws InterruptedException {
    var words = session.words();
    if (words.size() < 2) {
      throw Failure.badArguments(
          "role revoke-permission command requires role name and key [endkey] as its argument");
    }
    var role = words.getFirst();
    var range = range(session, words.subList(1, words.size()));
    var response = session.callOnce(Rpcs.roleRevokePermission(), AuthRoleRevokePermissionRequest.newBuilder()
        .setRole(role)
        .setKey(range.key())
        .setRangeEnd(range.end())
        .build());
    session.report(new DoneReport(
        response, response.getHeader(), "Permission of " + title(words.get(1), range) + " is revoked from role "
        + role));
  }

  private static String title(String key, KeyRange range) {
    if (range.end().isEmpty()) {
      return "key " + key;
    }
    return "range [" + key + ", " + (KeyRange.isOpen(range.end()) ? "<open ended>" : Words.text(range.end()) + ")");
  }

  private static KeyRange range(Session session, List<String> words) {
    var prefix = session.arguments().bool("prefix");
    var from = session.arguments().bool("from-key");
    if (prefix && from) {
      throw Failure.badArguments("--from-key and --prefix flags are mutually exclusive");
    }
    if (words.size() > 1 && (prefix || from)) {
      throw Failure.badArguments("unexpected endkey argument with --" + (from ? "from-key" : "prefix") + " flag");
    }
    if (words.size() > 2) {
      throw Failure.badArguments("too many arguments");
    }
    if (prefix || from) {
      return prefix ? KeyRange.prefix(words.getFirst()) : KeyRange.from(words.getFirst());
    }
    return words.size() == 1 ? KeyRange.single(words.getFirst()) : KeyRange.between(words.getFirst(), words.getLast());
  }
}
