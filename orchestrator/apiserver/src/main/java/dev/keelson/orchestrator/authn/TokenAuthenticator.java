package dev.keelson.orchestrator.authn;

import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.orchestrator.user.User;
import java.util.List;
import java.util.Optional;

/** Finds the user of a token from {@code Authorization: Bearer}. Implementations are thread-safe. */
public interface TokenAuthenticator {
  /**
   * Returns the user of a token.
   *
   * @param audiences the token must be valid for one of them
   * @return empty if the token has an unknown format
   * @throws BadCredentials if the format is known, but the token is not valid
   */
  Optional<TokenUser> authenticate(String token, List<String> audiences);

  /** A token's user, and the requested audiences for which the token is valid. */
  record TokenUser(User user, List<String> audiences) {
    public TokenUser {
      audiences = List.copyOf(audiences);
    }
  }
}
