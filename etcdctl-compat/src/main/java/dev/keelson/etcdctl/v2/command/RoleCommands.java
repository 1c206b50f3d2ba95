package dev.keelson.etcdctl.v2.command;

import dev.keelson.base.GoJson;
import dev.keelson.etcdctl.v2.client.AuthClient;
import dev.keelson.etcdctl.v2.client.ClientException;
import dev.keelson.etcdctl.v2.flag.Flag;
import java.io.IOException;
import java.util.List;

/** Commands for roles. */
final class RoleCommands {
  private static final String ROLES = "roles";
  private static final List<Flag> ACCESS = List.of(
      Flag.text("path", "", "key to which the permission applies; a trailing * matches a prefix"),
      Flag.bool("read", "read permission"), Flag.bool("write", "write permission"),
      Flag.bool("readwrite rw", "read and write permission"));

  static final List<Command> COMMANDS = List.of(
      Command.of("role list", "", "list the roles", "etcdctl role list",
          session -> UserCommands.runWithPlainErrors(session, RoleCommands::list)),
      Command.of("role add", "<role>", "add a role", "etcdctl role add fleet",
          session -> UserCommands.runWithPlainErrors(session, RoleCommands::add)),
      Command.of("role get", "<role>", "show the permissions of a role", "etcdctl role get fleet",
          session -> UserCommands.runWithPlainErrors(session, RoleCommands::get)),
      Command.of("role remove", "<role>", "remove a role", "etcdctl role remove fleet",
          session -> UserCommands.runWithPlainErrors(session, RoleCommands::remove)),
      new Command("role grant", "<role>", "grant a role permission to read or write keys", ACCESS,
          "etcdctl role grant fleet --path '/fleet/*' --readwrite",
          session -> UserCommands.runWithPlainErrors(session, live -> change(live, "grant")), false),
      new Command("role revoke", "<role>", "revoke a permission from a role", ACCESS,
          "etcdctl role revoke fleet --path '/fleet/*' --write",
          session -> UserCommands.runWithPlainErrors(session, live -> change(live, "revoke")), false));

  private RoleCommands() {}

  private static String role(Session session) {
    if (session.words().size() != 1) {
      throw Failures.plain("Please provide a role name");
    }
    return session.flags().word(0);
  }

  private static void list(Session session) throws ClientException, IOException, InterruptedException {
    session.requireNoArguments();
    AuthClient.names(session.auth().roles(), ROLES, "role").forEach(session::print);
  }

  private static void add(Session session) throws ClientException, IOException, InterruptedException {
    var role = role(session);
    var auth = session.auth();
    if (exists(auth, role)) {
      throw Failures.plain("Role " + role + " already exists");
    }
    auth.put(AuthClient.pathOf(ROLES, role), new GoJson().openObject().name("role").text(role).closeObject());
    session.print("Role " + role + " created");
  }

  private static boolean exists(AuthClient auth, String role) {
    try {
      auth.get(AuthClient.pathOf(ROLES, role));
      return true;
    } catch (ClientException notFound) {
      return false;
    }
  }

  private static void get(Session session) throws ClientException, IOException, InterruptedException {
    var role = role(session);
    var keys = session.auth().get(AuthClient.pathOf(ROLES, role)).field("permissions").field("kv");
    session.print("Role: " + role);
    session.print("KV Read:");
    keys.field("read").texts().forEach(pattern -> session.print("\t" + pattern));
    session.print("KV Write:");
    keys.field("write").texts().forEach(pattern -> session.print("\t" + pattern));
  }

  private static void remove(Session session) throws ClientException, IOException, InterruptedException {
    var role = role(session);
    session.auth().delete(AuthClient.pathOf(ROLES, role));
    session.print("Role " + role + " removed");
  }

  private static void change(Session session, String action) throws ClientException, IOException, InterruptedException {
    var role = role(session);
    var path = session.flags().text("path");
    if (path.isEmpty()) {
      throw Failures.plain("No path specified; please use `--path`");
    }
    if (!path.startsWith("/")) {
      throw Failures.plain("Not canonical path; please use `--path=/" + path + "`");
    }
    var json = new GoJson().openObject().name("role").text(role).name(action).openObject().name("kv").openObject();
    writePermissions(session, path, json);
    session.auth().put(AuthClient.pathOf(ROLES, role), json.closeObject().closeObject().closeObject());
    session.print("Role " + role + " updated");
  }

  private static void writePermissions(Session session, String path, GoJson json) {
    var flags = session.flags();
    int accessFlags = (flags.bool("read") ? 1 : 0) + (flags.bool("write") ? 1 : 0) + (flags.bool("readwrite") ? 1 : 0);
    if (accessFlags != 1) {
      throw Failures.plain("Please specify exactly one of --read, --write or --readwrite");
    }
    json.name("read").texts(flags.bool("write") ? List.of() : List.of(path))
        .name("write").texts(flags.bool("read") ? List.of() : List.of(path));
  }
}
