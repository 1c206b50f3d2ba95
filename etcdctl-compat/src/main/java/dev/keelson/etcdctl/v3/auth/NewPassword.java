package dev.keelson.etcdctl.v3.auth;

import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.v3.session.PasswordReader;
import dev.keelson.etcdctl.v3.session.Session;

/** Reads a new password: typed twice on a terminal, or once from a script. */
final class NewPassword {
  private NewPassword() {}

  static String read(Session session, String user) throws InterruptedException {
    var password = new PasswordReader(session.terminal());
    if (!session.arguments().bool("interactive")) {
      return password.readLine();
    }
    var typed = password.prompt("Password of " + user + ": ");
    if (typed.isEmpty()) {
      throw Failure.badArguments("empty password");
    }
    var again = password.prompt("Type password of " + user + " again for confirmation: ");
    if (!typed.equals(again)) {
      throw Failure.badArguments("given passwords are different");
    }
    return typed;
  }
}
