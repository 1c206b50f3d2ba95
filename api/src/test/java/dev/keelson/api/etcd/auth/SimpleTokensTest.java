package dev.keelson.api.etcd.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.keelson.store.auth.AuthCommand;
import dev.keelson.store.auth.AuthResult;
import dev.keelson.store.auth.AuthState;
import dev.keelson.store.model.Bytes;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class SimpleTokensTest {
  private static final Tokens.Verification ANNA = new Tokens.Verification.Known("anna");
  private static final Tokens.Verification INVALID = new Tokens.Verification.Invalid();
  private static final Duration IDLE_MAX = Duration.ofMinutes(5);

  private long nowNanos = Duration.ofDays(20_000).toNanos();
  private final AuthState state = enabled("secret");
  private final SimpleTokens tokens = new SimpleTokens(IDLE_MAX, () -> nowNanos);
  private final String token = tokens.issue(state, Objects.requireNonNull(state.users().get("anna")));

  @Test
  void another_member_reads_it_at_once() {
    assertEquals(ANNA, new SimpleTokens(IDLE_MAX, () -> nowNanos).verify(state, token));
  }

  @Test
  void it_lives_as_long_as_it_is_used() {
    for (int i = 0; i < 5; i++) {
      nowNanos += IDLE_MAX.toNanos() * 3 / 4;
      assertEquals(ANNA, tokens.verify(state, token));
    }
    nowNanos += IDLE_MAX.toNanos() + 1;
    assertEquals(INVALID, tokens.verify(state, token));
    assertEquals(INVALID, tokens.verify(state, token));
  }

  @Test
  void a_new_password_ends_it_and_so_does_a_new_secret() {
    assertEquals(ANNA, tokens.verify(state, token));
    assertEquals(INVALID, tokens.verify(after(state, new AuthCommand.ChangePassword("anna", "other")), token));
    assertEquals(INVALID, tokens.verify(enabled("other secret"), token));
  }

  @Test
  void a_member_that_is_behind_says_so() {
    assertInstanceOf(Tokens.Verification.FromTheFuture.class, tokens.verify(AuthState.INITIAL, token));
  }

  @Test
  void what_is_none_or_was_changed_is_invalid() {
    for (var other : new String[] {"", ".", "x.y", token + "x", "x" + token, token.replace('.', ':')}) {
      assertEquals(INVALID, tokens.verify(state, other), other);
    }
  }

  private static AuthState enabled(String secret) {
    var state = AuthState.INITIAL;
    for (var command : new AuthCommand[] {new AuthCommand.AddUser("root", "x"),
        new AuthCommand.GrantRole("root", "root"), new AuthCommand.AddUser("anna", "x"),
        new AuthCommand.Enable(Bytes.utf8(secret))}) {
      state = after(state, command);
    }
    return state;
  }

  private static AuthState after(AuthState state, AuthCommand command) {
    return assertInstanceOf(AuthResult.To.class, state.apply(command)).next();
  }
}
