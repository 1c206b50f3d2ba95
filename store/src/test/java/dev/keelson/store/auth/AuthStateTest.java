package dev.keelson.store.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.store.auth.Permission.Kind;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuthStateTest {
  private AuthState state = AuthState.INITIAL;

  @Test
  void ranges_that_touch_are_one() {
    grant(Kind.READ, "m", "n");
    grant(Kind.READWRITE, "n", "p");
    grant(Kind.READ, "o", "o5");
    grant(Kind.READ, "x", "");

    assertTrue(may(Kind.READ, "m", "p"));
    assertTrue(may(Kind.READ, "x", ""));
    assertFalse(may(Kind.READ, "m", "p0"));
    assertFalse(may(Kind.READ, "l", "n"));
    assertFalse(may(Kind.READ, "x", "x0"));
    assertFalse(may(Kind.WRITE, "m", "p"));
    assertTrue(may(Kind.WRITE, "n", "p"));
  }

  @Test
  void a_range_to_the_end_covers_all_behind_it() {
    grant(Kind.READ, "m", "\0");
    grant(Kind.READ, "p", "q");

    assertTrue(may(Kind.READ, "z", "\0"));
    assertTrue(may(Kind.READ, "p", "zz"));
    assertFalse(may(Kind.READ, "l", "\0"));
  }

  @Test
  void nobody_can_lock_himself_out() {
    refused(AuthRefusal.NO_ROOT_USER, new AuthCommand.Enable(Bytes.utf8("s")));
    done(new AuthCommand.AddUser("root", "hash"));
    refused(AuthRefusal.NO_ROOT_ROLE, new AuthCommand.Enable(Bytes.utf8("s")));
    done(new AuthCommand.GrantRole("root", "root"));
    done(new AuthCommand.Enable(Bytes.utf8("s")));
    refused(AuthRefusal.INVALID_MANAGEMENT, new AuthCommand.DeleteUser("root"));
    refused(AuthRefusal.INVALID_MANAGEMENT, new AuthCommand.RevokeRole("root", "root"));
    refused(AuthRefusal.INVALID_MANAGEMENT, new AuthCommand.DeleteRole("root"));
    done(new AuthCommand.Disable());
    done(new AuthCommand.DeleteUser("root"));
  }

  @Test
  void a_role_that_goes_is_taken_from_all() {
    grant(Kind.READ, "a", "b");
    done(new AuthCommand.DeleteRole("role"));

    assertEquals(List.of(), state.roles("user"));
    assertFalse(may(Kind.READ, "a", "b"));
  }

  @Test
  void only_a_change_moves_the_revision() {
    grant(Kind.READ, "a", "b");
    long before = state.revision();
    done(new AuthCommand.GrantRole("user", "role"));

    assertEquals(before, state.revision());
  }

  /** To the one role of the one user. */
  private void grant(Kind kind, String key, String end) {
    if (state.users().isEmpty()) {
      done(new AuthCommand.AddUser("user", "hash"));
      done(new AuthCommand.AddRole("role"));
      done(new AuthCommand.GrantRole("user", "role"));
    }
    done(new AuthCommand.GrantPermission("role", new Permission(kind, Bytes.utf8(key), Bytes.utf8(end))));
  }

  private boolean may(Kind kind, String key, String end) {
    return state.permits("user", kind, KeyRange.of(Bytes.utf8(key), Bytes.utf8(end)));
  }

  private void done(AuthCommand command) {
    state = assertInstanceOf(AuthResult.To.class, state.apply(command)).next();
  }

  private void refused(AuthRefusal reason, AuthCommand command) {
    assertEquals(new AuthResult.Refused(reason), state.apply(command));
  }
}
