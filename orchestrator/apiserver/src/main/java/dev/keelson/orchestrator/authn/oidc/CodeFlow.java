package dev.keelson.orchestrator.authn.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.base.GoQuote;
import dev.keelson.base.Sha256;
import dev.keelson.orchestrator.webhook.HttpEndpoint;
import dev.keelson.serving.http.Header;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The client's side of the authorization code flow (OpenID Connect Core, 3.1) with PKCE (RFC 7636). The client ID is
 * the issuer's first audience. Thread-safe; its methods block on requests to the issuer.
 */
public final class CodeFlow {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final JwtIssuer issuer;
  private final IssuerKeys keys;
  private final String clientId;

  /** The values of one login. Only the browser that started it can reproduce them. */
  public record Attempt(String redirectUri, String state, String nonce, String verifier) {}

  CodeFlow(JwtIssuer issuer, IssuerKeys keys) {
    this.issuer = issuer;
    this.keys = keys;
    this.clientId = issuer.audiences().getFirst();
  }

  /** Returns the URL at which the browser logs in. */
  public String authorizationUrl(Attempt attempt, List<String> scopes) throws IOException {
    var endpoint = endpoint("authorization_endpoint");
    var challenge = Base64.getUrlEncoder().withoutPadding()
        .encodeToString(Sha256.of(attempt.verifier));
    return endpoint + (endpoint.contains("?") ? "&" : "?") + String.join("&", "response_type=code",
        pair("client_id", clientId), pair("redirect_uri", attempt.redirectUri), pair("scope", String.join(" ", scopes)),
        pair("state", attempt.state), pair("nonce", attempt.nonce), pair("code_challenge", challenge),
        "code_challenge_method=S256");
  }

  /** Exchanges a code for an ID token that belongs to the attempt. The caller must still verify the token. */
  public String redeem(Attempt attempt, String code, Optional<String> clientSecret) throws IOException {
    var response = requestTokens(attempt, code, clientSecret);
    var body = parse(response.body());
    if (!response.isSuccess()) {
      throw new IOException("the provider rejected the code with status " + response.status() + ": "
          + body.path("error").asText("no reason") + " " + body.path("error_description").asText(""));
    }
    var token = body.path("id_token").asText("");
    var jwt = JwtVerifier.Jwt.parse(token).orElseThrow(() -> new IOException("the provider sent no signed ID token"));
    var audience = jwt.claims().path("aud");
    if (!jwt.issuer().equals(issuer.address().url())
        || (audience.isArray() ? audience.valueStream() : Stream.of(audience))
            .noneMatch(each -> clientId.equals(each.textValue()))) {
      throw new IOException("the ID token is from another issuer, or for another client");
    }
    if (!attempt.nonce.equals(jwt.claims().path("nonce").textValue())) {
      throw new IOException("the ID token's nonce is not that of this login");
    }
    return token;
  }

  private HttpEndpoint.Response requestTokens(Attempt attempt, String code, Optional<String> secret)
      throws IOException {
    var form = new ArrayList<>(List.of("grant_type=authorization_code", pair("code", code),
        pair("redirect_uri", attempt.redirectUri), pair("code_verifier", attempt.verifier)));
    var headers = new ArrayList<Header>();
    var methods = keys.discovery().path("token_endpoint_auth_methods_supported");
    boolean basic = methods.isEmpty() || methods.valueStream().anyMatch(m -> m.asText().equals("client_secret_basic"));
    if (secret.isPresent() && basic) {
      var user = encode(clientId) + ":" + encode(secret.get()); // RFC 6749, 2.3.1
      headers.add(new Header("Authorization", "Basic " + Base64.getEncoder().encodeToString(user.getBytes(UTF_8))));
    } else {
      form.add(pair("client_id", clientId)); // Beside the header, Okta refuses it as a second set of credentials.
      secret.ifPresent(value -> form.add(pair("client_secret", value)));
    }
    return issuer.address().post(endpoint("token_endpoint"), String.join("&", form), headers);
  }

  private String endpoint(String field) throws IOException {
    var url = keys.discovery().path(field).asText("");
    if (!url.matches("https://[!-~&&[^#]]+")) {
      throw new IOException("the provider's " + field + " is not an https:// URL: " + GoQuote.quote(url));
    }
    return url;
  }

  private static JsonNode parse(String body) {
    try {
      return JSON.readTree(body);
    } catch (JsonProcessingException _) {
      return JSON.missingNode(); // the caller reports what it lacks
    }
  }

  private static String pair(String name, String value) {
    return name + "=" + encode(value);
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8);
  }
}
