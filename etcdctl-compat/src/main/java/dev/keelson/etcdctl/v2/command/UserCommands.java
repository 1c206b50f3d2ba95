package dev.keelson.etcdctl.v2.command;

import dev.keelson.base.GoJson;
import dev.keelson.etcdctl.v2.client.AuthClient;
import dev.keelson.etcdctl.v2.client.ClientException;
import dev.keelson.etcdctl.v2.flag.Flag;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** Commands for users. */
final class UserCommands {
  private static final String USERS = "users";
  private static final Flag ROLES = Flag.texts("roles", "role name; repeat the flag for several roles");

  static final List<Command> COMMANDS = List.of(
      Command.of("user list", "", "list the users", "etcdctl user list",
      session -> runWithPlainErrors(session, UserCommands::list)),
      Command.of("user add", "<user>[:<password>]", "add a user", "etcdctl user add alice",
          session -> runWithPlainErrors(session, UserCommands::add)),
      Command.of("user get", "<user>", "show a user's roles", "etcdctl user get alice",
          session -> runWithPlainErrors(session, UserCommands::get)),
      Command.of("user remove", "<user>", "remove a user", "etcdctl user remove alice",
          session -> runWithPlainErrors(session, UserCommands::remove)),
      Command.of("user grant", "<user>", "grant roles to a user", "etcdctl user grant alice --roles fleet",
          session -> runWithPlainErrors(session, live -> change(live, "grant")), ROLES),
      Command.of("user revoke", "<user>", "revoke roles from a user", "etcdctl user revoke alice --roles fleet",
          session -> runWithPlainErrors(session, live -> change(live, "revoke")), ROLES),
      Command.of("user passwd", "<user>", "change a user's password", "etcdctl user passwd alice",
          session -> runWithPlainErrors(session, UserCommands::password)));

  private UserCommands() {}

  /** Reports a failure without a prefix, as commands for users and roles do. */
  static void runWithPlainErrors(Session session, Command.Action action) throws IOException, InterruptedException {
    try {
      action.run(session);
    } catch (ClientException failed) {
      throw Failures.plain(failed.text());
    }
  }

  private static String user(Session session) {
    if (session.words().size() != 1) {
      throw Failures.plain("Please provide a username");
    }
    return session.flags().word(0);
  }

  private static void list(Session session) throws ClientException, IOException, InterruptedException {
    session.requireNoArguments();
    AuthClient.names(session.auth().get("/" + USERS), USERS, "user").forEach(session::print);
  }

  private static void add(Session session) throws ClientException, IOException, InterruptedException {
    var given = user(session);
    var auth = session.auth();
    var colon = given.indexOf(':');
    var user = colon < 0 ? given : given.substring(0, colon);
    var password = colon < 0
        ? new PasswordPrompt(session.terminal()).readPassword("New password: ")
        : given.substring(colon + 1);
    auth.put(AuthClient.pathOf(USERS, user), withPassword(user, password));
    session.print("User " + user + " created");
  }

  private static void get(Session session) throws ClientException, IOException, InterruptedException {
    var user = user(session);
    var roles = session.auth().get(AuthClient.pathOf(USERS, user)).field("roles").items();
    var names = roles.stream().map(role -> role.field("role").text()).collect(Collectors.joining(" "));
    session.print("User: " + user);
    // etcd's etcdctl prints an empty name for each role before the real names.
    session.print("Roles: " + " ".repeat(roles.size()) + names);
  }

  private static void remove(Session session) throws ClientException, IOException, InterruptedException {
    var user = user(session);
    session.auth().delete(AuthClient.pathOf(USERS, user));
    session.print("User " + user + " removed");
  }

  private static void change(Session session, String verb) throws ClientException, IOException, InterruptedException {
    var user = user(session);
    var roles = session.flags().texts("roles");
    if (roles.isEmpty()) {
      throw Failures.plain("No roles specified; please use `--roles`");
    }
    var json = new GoJson().openObject().name("user").text(user).name(verb).texts(roles).closeObject();
    session.auth().put(AuthClient.pathOf(USERS, user), json);
    session.print("User " + user + " updated");
  }

  private static void password(Session session) throws ClientException, IOException, InterruptedException {
    var user = user(session);
    var auth = session.auth();
    var password = new PasswordPrompt(session.terminal()).readPassword("New password: ");
    if (auth.put(AuthClient.pathOf(USERS, user), withPassword(user, password))) {
      throw Failures.plain("User " + user + " did not exist and was created with this password");
    }
    session.print("Password updated");
  }

  private static GoJson withPassword(String user, String password) {
    var json = new GoJson().openObject().name("user").text(user);
    return (password.isEmpty() ? json : json.name("password").text(password)).closeObject();
  }
}
