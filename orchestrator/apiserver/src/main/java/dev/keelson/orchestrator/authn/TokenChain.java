package dev.keelson.orchestrator.authn;

import dev.keelson.orchestrator.authn.TokenAuthenticator.TokenUser;
import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tries all token authenticators in order, for requests and for TokenReviews. */
public final class TokenChain implements TokenAuthenticator {
  private final List<TokenAuthenticator> authenticators;

  public TokenChain(List<TokenAuthenticator> authenticators) {
    this.authenticators = List.copyOf(authenticators);
  }

  /** Returns the first success, with system:authenticated added. A rejection does not stop the other attempts. */
  @Override
  public Optional<TokenUser> authenticate(String token, List<String> audiences) {
    if (token.isEmpty() || token.length() > Limits.TOKEN_CHARACTERS_MAX) {
      return Optional.empty();
    }
    var rejections = new ArrayList<BadCredentials>();
    for (var authenticator : authenticators) {
      try {
        var found = authenticator.authenticate(token, audiences);
        if (found.isPresent()) {
          return found.map(one -> new TokenUser(withImpliedGroup(one.user()), one.audiences()));
        }
      } catch (BadCredentials bad) {
        rejections.add(bad);
      }
    }
    if (!rejections.isEmpty()) {
      throw rejections.getFirst();
    }
    return Optional.empty();
  }

  /** Adds system:authenticated, unless a webhook has accepted the token as an unauthenticated user's. */
  private static User withImpliedGroup(User user) {
    return user.name().equals(Names.ANONYMOUS) || user.isIn(Names.UNAUTHENTICATED) ? user
        : user.withGroup(Names.AUTHENTICATED);
  }
}
