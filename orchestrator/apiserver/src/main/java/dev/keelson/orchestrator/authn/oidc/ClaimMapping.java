package dev.keelson.orchestrator.authn.oidc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.Values;
import dev.keelson.orchestrator.config.ConfigExpression;
import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks the claims of a verified token, and derives the user from them.
 *
 * @param requiredClaims the value that each of these claims must have
 */
public record ClaimMapping(Source username, Source groups, Source uid, Map<String, Source> extra,
    Map<String, String> requiredClaims, List<Rule> claimRules, List<Rule> userRules) {

  /** A claim with a prefix for its values, or an expression, or neither. */
  record Source(String claim, String prefix, Optional<ConfigExpression> expression) {
    static Source ofClaim(String claim, String prefix) {
      return new Source(claim, prefix, Optional.empty());
    }

    static Source of(ConfigExpression expression) {
      return new Source("", "", Optional.of(expression));
    }

    private Optional<Object> value(Map<?, ?> claims) {
      return expression.map(each -> each.evaluate(Map.of("claims", claims)))
          .or(() -> claim.isEmpty() ? Optional.empty() : Optional.ofNullable(claims.get(claim)))
          .filter(value -> !value.equals(NULL));
    }

    private String text(Map<?, ?> claims) {
      return text(value(claims).orElseThrow(() -> new BadCredentials(name() + " is not present")));
    }

    private String text(Object value) {
      if (value instanceof String text) {
        return text;
      }
      throw new BadCredentials(name() + " has a value that is not a string");
    }

    /** A single string counts as a list. */
    private List<String> texts(Map<?, ?> claims) {
      return value(claims).stream().<Object>flatMap(value -> value instanceof List<?> list ? list.stream()
          : Stream.of(value)).map(this::text).filter(text -> !text.isEmpty()).map(text -> prefix + text).toList();
    }

    private String name() {
      return expression.map(ConfigExpression::path).orElse("the claim " + GoQuote.quote(claim));
    }
  }

  /** A condition, and the administrator's message for tokens that fail it. */
  record Rule(ConfigExpression condition, String message) {
    private void check(Map<String, ?> variables) {
      if (!condition.holds(variables)) {
        throw new BadCredentials(condition.path() + " is false" + (message.isEmpty() ? "" : ": " + message));
      }
    }
  }

  private static final Object NULL = Values.of(MissingNode.getInstance());

  /** Creates the mapping for the flags {@code --oidc-*}. */
  public static ClaimMapping ofClaims(String username, String usernamePrefix, String groups, String groupsPrefix,
      Map<String, String> requiredClaims) {
    return new ClaimMapping(Source.ofClaim(username, usernamePrefix), Source.ofClaim(groups, groupsPrefix),
        Source.ofClaim("", ""), Map.of(), requiredClaims, List.of(), List.of());
  }

  /** Throws {@link BadCredentials} if the claims or the user break a rule. */
  User user(JsonNode json) {
    requiredClaims.forEach((claim, value) -> {
      if (!value.equals(json.path(claim).textValue())) {
        throw new BadCredentials("the required claim " + GoQuote.quote(claim) + " is missing or has another value");
      }
    });
    if (username.claim.equals("email") && json.has("email_verified") && !json.get("email_verified").booleanValue()) {
      throw new BadCredentials("email not verified");
    }
    var claims = (Map<?, ?>) Values.of(json);
    try {
      claimRules.forEach(rule -> rule.check(Map.of("claims", claims)));
      var user = map(claims);
      userRules.forEach(rule -> rule.check(Map.of("user",
          Map.of("username", user.name(), "uid", user.uid(), "groups", user.groups(), "extra", user.extra()))));
      return user;
    } catch (BadExpression failed) {
      throw new BadCredentials(failed.text());
    }
  }

  private User map(Map<?, ?> claims) {
    var name = username.text(claims);
    if (name.isEmpty()) {
      throw new BadCredentials(username.name() + " gives an empty user name");
    }
    var values = new TreeMap<String, List<String>>();
    if (claims.get("jti") instanceof String id && !id.isEmpty()) {
      values.put(Names.CREDENTIAL_ID, List.of("JTI=" + id));
    }
    extra.forEach((key, source) -> values.put(key, source.texts(claims)));
    values.values().removeIf(List::isEmpty);
    boolean hasUid = !uid.claim.isEmpty() || uid.expression.isPresent();
    return new User(username.prefix + name, hasUid ? uid.text(claims) : "", groups.texts(claims), values);
  }
}
