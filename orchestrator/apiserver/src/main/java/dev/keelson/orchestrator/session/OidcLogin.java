package dev.keelson.orchestrator.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.console.ConsoleCookie;
import dev.keelson.console.ConsoleFiles;
import dev.keelson.console.SecurityHeaders;
import dev.keelson.orchestrator.authn.Authentication;
import dev.keelson.orchestrator.authn.Credential;
import dev.keelson.orchestrator.authn.oidc.CodeFlow;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Logs a browser in through the OIDC provider. State, nonce and PKCE verifier are derived from a secret in a cookie, so
 * any server can finish a login, and an anonymous client causes no write to the store. Thread-safe.
 */
final class OidcLogin {
  static final String START = ConsoleFiles.ROOT + "oidc/start";
  static final String CALLBACK = ConsoleFiles.ROOT + "oidc/callback";

  private static final ConsoleCookie COOKIE = ConsoleCookie.login();

  /** Matches only pages of the console, so that a link cannot redirect to another site. */
  private static final Pattern NEXT = Pattern.compile("/ui/(?!oidc/)[!-~&&[^\\\\#]]{0,800}");

  private final Supplier<Optional<CodeFlow>> provider;
  private final ConsoleSettings settings;
  private final Authentication authentication;
  private final Tickets tickets;
  private final OidcFailureLog log;
  private final SecureRandom random;
  private final Semaphore providerCalls = new Semaphore(Limits.PROVIDER_CALLS_MAX);

  OidcLogin(Supplier<Optional<CodeFlow>> provider, ConsoleSettings settings, Authentication authentication,
      Tickets tickets, InstantSource clock, SecureRandom random) {
    this.provider = provider;
    this.settings = settings;
    this.authentication = authentication;
    this.tickets = tickets;
    this.log = new OidcFailureLog(clock);
    this.random = random;
  }

  boolean isConfigured() {
    return provider.get().isPresent();
  }

  /** Handles {@link #START} or {@link #CALLBACK}, always with a redirect. */
  void handle(ApiCall call) {
    if (!call.http().method().equals("GET")) {
      throw Refusals.methodNotAllowed();
    }
    if (!providerCalls.tryAcquire()) {
      fail(call, OidcFailure.BUSY, "too many logins are in progress");
      return;
    }
    try {
      var flow = provider.get();
      if (flow.isEmpty()) {
        fail(call, OidcFailure.UNCONFIGURED, "no OIDC provider is configured");
      } else if (call.http().path().equals(START)) {
        start(call, flow.get());
      } else {
        finish(call, flow.get());
      }
    } catch (IOException failed) {
      fail(call, OidcFailure.PROVIDER, String.valueOf(failed.getMessage()));
    } catch (Refusal refused) {
      fail(call, OidcFailure.SESSION, String.valueOf(refused.getMessage()));
    } catch (BadCredentials bad) {
      fail(call, OidcFailure.TOKEN, bad.why());
    } finally {
      providerCalls.release();
    }
  }

  private void start(ApiCall call, CodeFlow flow) throws IOException {
    var secret = Secret.generate(random);
    var next = URLEncoder.encode(safeRedirectPath(call.query().text("next")), UTF_8);
    redirect(call, flow.authorizationUrl(attempt(call.http(), secret), settings.scopes()),
        COOKIE.set(call.http(), secret.text() + "." + next, Limits.OIDC_LIFETIME));
  }

  private void finish(ApiCall call, CodeFlow flow) throws IOException {
    var http = call.http();
    var query = call.query();
    var cookie = COOKIE.read(http).orElse("").split("\\.", 2);
    var attempt = Secret.parse(cookie[0]).map(secret -> attempt(http, secret))
        .filter(own -> MessageDigest.isEqual(own.state().getBytes(UTF_8), query.text("state").getBytes(UTF_8)));
    if (attempt.isEmpty()) {
      fail(call, OidcFailure.STALE, "the browser has not started the login, or took too long");
      return;
    }
    if (query.text("code").isEmpty()) {
      fail(call, OidcFailure.DENIED,
          "the provider refused: " + query.text("error") + " " + query.text("error_description"));
      return;
    }
    var credential = Credential.ofToken(flow.redeem(attempt.get(), query.text("code"), settings.clientSecret()));
    var user = authentication.verify(credential)
        .orElseThrow(() -> new IOException("the ID token is too long, or its issuer is no longer configured"));
    // The page starts the session itself, because only it has the key that the session will require.
    redirect(call, safeRedirectPath(decode(cookie[cookie.length - 1])) + "#ticket=" + tickets.create(user, credential),
        COOKIE.clear(http));
  }

  private static CodeFlow.Attempt attempt(HttpCall http, Secret secret) {
    return new CodeFlow.Attempt(http.scheme() + "://" + http.header("host").orElse("") + CALLBACK,
        secret.derive("state"), secret.derive("nonce"), secret.derive("verifier"));
  }

  private static String safeRedirectPath(String wanted) {
    return NEXT.matcher(wanted).matches() ? wanted : ConsoleFiles.ROOT;
  }

  private static String decode(String encoded) {
    try {
      return URLDecoder.decode(encoded, UTF_8);
    } catch (IllegalArgumentException _) {
      return "";
    }
  }

  private void fail(ApiCall call, OidcFailure failure, String cause) {
    log.add(cause);
    redirect(call, ConsoleFiles.ROOT + "#error=" + failure.code());
  }

  private static void redirect(ApiCall call, String location, Header... cookies) {
    var headers = SecurityHeaders.data();
    headers.add(new Header("Location", location));
    headers.addAll(List.of(cookies));
    call.replyAsIs(303, "", new byte[0], headers);
  }
}
