package dev.keelson.orchestrator.program;

import static dev.keelson.orchestrator.program.FakeBrowser.json;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.sun.net.httpserver.HttpServer;
import dev.keelson.base.Sha256;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.pki.CertificateSpec;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.storage.MemoryStore;
import dev.keelson.serving.http.tls.KeyStores;
import dev.keelson.serving.http.tls.KnownAuthorities;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/** Logins and their guards, on three servers of one cluster, the last with {@code --console=false}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
final class ConsoleSessionTest {
  private static final String POLICY = "rules: [{level: RequestResponse}]";
  private static final String DEFAULT = "/api/v1/namespaces/default";
  private static final String MAPS = DEFAULT + "/configmaps";
  private static final String TICKETS = "POST /keelson/v1/console/tickets";
  private static final String FOREIGN = "https://127.0.0.1:1";

  private final MemoryStore store = new MemoryStore(true);
  private volatile Duration passed = Duration.ZERO;
  private final InstantSource clock = () -> InstantSource.system().instant().plus(passed);
  private final Logger failures = (Logger) LoggerFactory.getLogger("dev.keelson.orchestrator.session.OidcFailureLog");
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final FakeProvider provider;
  private final AuditedApi api;
  private final AuditedApi other;
  private final AuditedApi plain;

  ConsoleSessionTest(@TempDir Path directory) throws Exception {
    log.start();
    failures.setLevel(Level.WARN);
    failures.addAppender(log);
    provider = new FakeProvider(directory);
    api = new AuditedApi(directory, store, clock, POLICY, "--audit-log-mode=blocking", "--proxy-to-loopback",
        "--oidc-issuer-url=" + provider.url(), "--oidc-client-id=k8s", "--oidc-ca-file=" + provider.authority,
        "--oidc-signing-algs=ES256", "--oidc-username-prefix=sso:",
        "--console-oidc-client-secret-file=" + Files.writeString(directory.resolve("secret"), "s:1\n"));
    other = new AuditedApi(directory, store, clock, "rules: [{level: None}]", "--anonymous-auth=false");
    plain = new AuditedApi(directory, store, clock, "rules: [{level: None}]", "--console=false", "--proxy-to-loopback");
  }

  @AfterAll
  void stop() {
    List.of(api, other, plain).forEach(AuditedApi::close);
    provider.close();
    failures.detachAppender(log);
  }

  private FakeBrowser loggedIn(String token) throws Exception {
    var browser = new FakeBrowser(api);
    var response = browser.logIn("token", token);
    assertEquals(200, response.statusCode(), response.body());
    return browser;
  }

  private String ticket(String token) throws Exception {
    var response = api.send(api.request("ticket", token, TICKETS, ""));
    assertEquals(201, response.statusCode(), response.body());
    return json(response).path("ticket").asText();
  }

  private String accountToken(String name) throws Exception {
    var accounts = "POST " + DEFAULT + "/serviceaccounts";
    assertEquals(201, api.send("setup", "alice", accounts, "{metadata: {name: " + name + "}}"));
    return json(api.send(api.request("setup", "alice", accounts + "/" + name + "/token",
        "{spec: {expirationSeconds: 600}}"))).at("/status/token").asText();
  }

  @Test
  void a_session_reports_the_time_of_the_server() throws Exception {
    var browser = loggedIn("alice");
    long before = clock.millis();
    var time = Instant.parse(json(browser.fetch("GET /ui/session", "")).path("time").asText());
    assertTrue(before <= time.toEpochMilli() && time.toEpochMilli() <= clock.millis(), time.toString());
  }

  @Test
  void a_session_acts_as_its_user_on_every_server_until_logout() throws Exception {
    var browser = new FakeBrowser(api);
    assertEquals("{'mode':'cluster','user':null,'servers':[],'methods':['token','oidc']}",
        browser.fetch("GET /ui/session", "").body().replace('"', '\''));
    assertEquals(401, browser.status("GET " + MAPS));
    assertEquals(401, browser.logIn("token", "mallory").statusCode());
    assertEquals(400, browser.fetch("POST /ui/session", "{'token").statusCode());
    assertEquals(413, browser.logIn("token", "x".repeat(200_000)).statusCode());
    var cookie = browser.logIn("token", "alice").headers().firstValue("set-cookie").orElseThrow();
    assertEquals(FakeBrowser.SESSION + "; Path=/; Max-Age=43200; HttpOnly; SameSite=Strict; Secure",
        cookie.replaceFirst("=[^;]+", ""));
    assertEquals(201, browser.send("POST " + MAPS, "{'metadata': {'name': 'own'}}", "X-Keelson-Console", "1",
        "Origin", browser.origin(), "Audit-ID", "by-cookie").statusCode());
    assertEquals("alice", api.awaitComplete("by-cookie").at("/user/username").asText());
    assertEquals(403, loggedIn("bob").status("GET " + MAPS));

    var elsewhere = browser.copyAt(other);
    assertEquals(200, elsewhere.status("GET " + MAPS));
    assertEquals(403, browser.copyAt(plain).status("GET " + MAPS));
    assertEquals(200, browser.status("DELETE /ui/session"));
    assertEquals(Map.of(), browser.cookies);
    assertEquals(401, elsewhere.status("GET " + MAPS));
    assertEquals(200, elsewhere.logIn("token", "bob").statusCode(), "logging in needs no anonymous access");
  }

  @Test
  void the_cookie_counts_only_in_requests_of_the_console() throws Exception {
    var browser = loggedIn("alice");
    var map = "{'metadata': {'name': 'forged'}}";
    assertEquals(403, browser.send("GET " + MAPS, "").statusCode());
    assertEquals(403, browser.send("POST " + MAPS, map, "Origin", browser.origin()).statusCode());
    for (var line : List.of("POST " + MAPS, "DELETE /ui/session", "POST /ui/session")) {
      assertEquals(403, browser.send(line, map, "X-Keelson-Console", "1", "Origin", FOREIGN).statusCode(), line);
    }
    assertEquals(404, browser.status("GET " + MAPS + "/forged"));
    assertEquals(101, socketStatus(browser, browser.origin(), ""));
    assertEquals(403, socketStatus(browser, FOREIGN, ""));
    assertEquals(403, socketStatus(browser, "null", ""));
  }

  /** Whatever listens on another port of the host receives the cookie. */
  @Test
  void the_cookie_is_useless_without_the_key_of_the_page() throws Exception {
    var browser = new FakeBrowser(api);
    assertEquals(200, browser.send("POST /ui/session", "{'token': 'alice'}", "X-Keelson-Console", "k1",
        "Origin", browser.origin()).statusCode());
    assertEquals(200, browser.send("GET " + MAPS, "", "X-Keelson-Console", "k1").statusCode());
    assertEquals(401, browser.status("GET " + MAPS));
    assertEquals(101, socketStatus(browser, browser.origin(), "&consoleKey=k1"));
    assertEquals(401, socketStatus(browser, browser.origin(), "&consoleKey=k2"));
    assertEquals(401, socketStatus(browser, browser.origin(), ""));
  }

  private int socketStatus(FakeBrowser browser, String origin, String query) throws InterruptedException {
    try {
      api.client.newWebSocketBuilder().header("Cookie", browser.cookieHeader()).header("Origin", origin)
          .buildAsync(api.uri("wss", MAPS + "?watch=true" + query), new WebSocket.Listener() {}).get().abort();
      return 101;
    } catch (ExecutionException refused) {
      return ((WebSocketHandshakeException) requireNonNull(refused.getCause())).getResponse().statusCode();
    }
  }

  @Test
  void a_ticket_works_once_and_briefly() throws Exception {
    var ticket = ticket("bob");
    var thief = new FakeBrowser(api);
    thief.cookies.put(FakeBrowser.SESSION, ticket);
    assertEquals("", thief.user(), "a ticket is no session");
    assertEquals("bob", json(new FakeBrowser(other).logIn("ticket", ticket)).at("/user/name").asText());
    assertEquals(401, thief.logIn("ticket", ticket).statusCode());
    var late = ticket("bob");
    passed = passed.plusMinutes(5);
    assertEquals(401, thief.logIn("ticket", late).statusCode());
  }

  @Test
  void only_the_holder_of_a_credential_gets_a_ticket() throws Exception {
    var browser = loggedIn("alice");
    assertEquals(403, new FakeBrowser(api).send(TICKETS, "").statusCode());
    assertEquals(403, browser.status(TICKETS));
    assertEquals(403,
        browser.send(TICKETS, "", "X-Keelson-Console", "1", "Sec-Fetch-Site", "same-origin").statusCode());
    assertEquals(401, browser.logIn("ticket", requireNonNull(browser.cookies.get(FakeBrowser.SESSION))).statusCode());
    Map.of("Impersonate-User", "bob", "X-Forwarded-For", "127.0.0.1").forEach((name, value) -> assertEquals(403,
        api.client.sendAsync(api.request("refused", "alice", TICKETS, "").header(name, value).build(),
            HttpResponse.BodyHandlers.discarding()).join().statusCode(), name));
  }

  @Test
  void a_session_ends_with_its_token() throws Exception {
    var revoked = accountToken("revoked");
    var pasted = loggedIn(revoked);
    var linked = new FakeBrowser(api);
    assertEquals(200, linked.logIn("ticket", ticket(revoked)).statusCode());
    var unused = ticket(revoked);
    assertEquals(200, api.send("setup", "alice", "DELETE " + DEFAULT + "/serviceaccounts/revoked", ""));
    for (var patience = new Patience(); !pasted.user().isEmpty(); ) {
      assertTrue(patience.lasts());
    }
    assertEquals("", linked.user());
    assertEquals(401, linked.logIn("ticket", unused).statusCode());

    var brief = loggedIn(accountToken("brief"));
    var lasting = loggedIn("bob");
    passed = passed.plusMinutes(15);
    assertEquals(List.of("", "bob"), List.of(brief.user(), lasting.user()));
    passed = passed.plusHours(12);
    assertEquals("", lasting.user());
  }

  @Test
  void a_session_ends_with_its_certificate() throws Exception {
    var keys = api.keys();
    var identity = new Issuer(clock, new SecureRandom())
        .issue(keys.signer().orElseThrow(), CertificateSpec.client("carol", List.of("ops"), Duration.ofHours(1)));
    var tls = SSLContext.getInstance("TLS");
    tls.init(KeyStores.presenting(identity.key(), identity.chain()),
        new TrustManager[] {KnownAuthorities.orSystem(keys.rootAuthorities())}, null);
    var browser = new FakeBrowser(api);
    try (var client = HttpClient.newBuilder().sslContext(tls).build()) {
      var request = HttpRequest.newBuilder(api.uri("https", TICKETS.substring("POST ".length())))
          .POST(HttpRequest.BodyPublishers.noBody()).build();
      var ticket = json(client.send(request, HttpResponse.BodyHandlers.ofString())).path("ticket").asText();
      assertEquals("{'name':'carol','groups':['ops','system:authenticated']}",
          json(browser.logIn("ticket", ticket)).path("user").toString().replace('"', '\''));
    }
    assertEquals("carol", browser.user());
    passed = passed.plusHours(2);
    assertEquals("", browser.user());
  }

  @Test
  void sessions_of_a_user_are_bounded_and_no_secret_is_stored_or_audited() throws Exception {
    var token = accountToken("busy");
    var browsers = new ArrayList<FakeBrowser>();
    for (int i = 0; i < 33; i++) {
      browsers.add(loggedIn(token));
    }
    assertEquals("", browsers.getFirst().user());
    assertNotEquals("", browsers.get(1).user());
    var secrets = List.of(token, ticket(token), browsers.getLast().cookieHeader());
    var stored = store.history(0).stream().filter(step -> step.key().startsWith("/registry/keelson/console/"))
        .map(step -> step.key() + step.object().map(object -> new String(object.value(), ISO_8859_1))).toList();
    assertTrue(stored.size() > 33);
    var logins = Files.readString(api.log).lines().filter(line -> line.matches(".*(/ui/session|/tickets).*")).toList();
    assertTrue(logins.toString().contains("\"keelson.dev/console-login\":\"system:serviceaccount:default:busy\""));
    for (var secret : secrets) {
      var part = secret.substring(secret.lastIndexOf('.') + 1);
      assertFalse(stored.toString().contains(part) || logins.toString().contains(part), secret);
    }
  }

  /** kubectl proxy adds its own credentials, and passes on the browser's headers. */
  @Test
  void behind_a_proxy_the_user_is_that_of_the_proxy() throws Exception {
    var browser = loggedIn("alice");
    var session = json(browser.send("GET /ui/session", "", "X-Keelson-Console", "1", "Authorization", "Bearer bob"));
    assertEquals("bob []", session.at("/user/name").asText() + " " + session.path("methods"));
    var route = "POST /keelson/v1/missing";
    assertEquals(403, browser.send(route, "", "Authorization", "Bearer alice", "Origin", FOREIGN).statusCode());
    assertEquals(404, browser.send(route, "", "Authorization", "Bearer alice", "Origin", FOREIGN,
        "X-Keelson-Console", "1").statusCode());
  }

  @Test
  void a_proxied_page_is_sandboxed_and_can_neither_read_nor_set_the_cookie() throws Exception {
    var pod = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    pod.createContext("/", exchange -> {
      try (exchange) {
        exchange.getResponseHeaders().putAll(Map.of("Content-Type", List.of("text/html"), "Clear-Site-Data",
            List.of("\"*\""), "Set-Cookie", List.of("own=2", FakeBrowser.SESSION + "=x", "=" + FakeBrowser.SESSION)));
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(String.valueOf(exchange.getRequestHeaders().get("Cookie")).getBytes(UTF_8));
      }
    });
    pod.start();
    try {
      var _ = accountToken("web");
      assertEquals(201, api.send("setup", "alice", "POST " + DEFAULT + "/pods",
          "{metadata: {name: web}, spec: {serviceAccountName: web, containers: [{name: c, image: i}]}}"));
      assertEquals(200, api.send("setup", "alice", "PATCH " + DEFAULT + "/pods/web/status",
          "{status: {podIP: 127.0.0.1, podIPs: [{ip: 127.0.0.1}]}}"));
      var page = "GET " + DEFAULT + "/pods/web:" + pod.getAddress().getPort() + "/proxy/";
      var browser = loggedIn("alice");
      assertEquals(403, browser.status(page), "the cookie does not authenticate");
      browser.cookies.put("own", "1");
      for (var server : List.of(api, plain)) {
        var response = browser.copyAt(server).send(page, "", "Authorization", "Bearer alice");
        for (var patience = new Patience(); response.statusCode() != 200 && patience.lasts(); ) {
          response = browser.copyAt(server).send(page, "", "Authorization", "Bearer alice");
        }
        assertEquals("[own=1]", response.body());
        assertEquals(List.of("own=2"), response.headers().allValues("set-cookie"));
        var policy = response.headers().firstValue("content-security-policy").orElse("");
        assertEquals(server == api, policy.startsWith("sandbox ") && !policy.contains("allow-same-origin"));
        assertEquals(server == api, response.headers().firstValue("clear-site-data").isEmpty());
      }
    } finally {
      pod.stop(0);
    }
  }

  @Test
  void flags_for_oidc_are_checked() {
    Map.of("--console-oidc-client-secret-file=/missing", "needs --oidc-issuer-url",
        "--console-oidc-scopes=email --oidc-issuer-url=https://a --oidc-client-id=a", "must contain openid",
        "--console-oidc-client-secret-file=/missing --oidc-issuer-url=https://a --oidc-client-id=a", "/missing")
        .forEach((line, phrase) -> {
          var flags = CommandLine.populateCommand(new ApiFlags(), (line + " --bind-address=127.0.0.1").split(" ", -1));
          var message = String.valueOf(assertThrows(IOException.class, () -> flags.settings(List.of())).getMessage());
          assertTrue(message.contains(phrase), message);
        });
  }

  @Test
  void the_files_need_no_credentials_and_the_flag_removes_all_routes() throws Exception {
    assertEquals("/ui/", location(new FakeBrowser(other).send("GET /ui", "")));
    for (var line : List.of("GET /ui/", "GET /ui/session", TICKETS)) {
      assertEquals(404, plain.send("off", "alice", line, ""), line);
    }
  }

  private static String location(HttpResponse<String> response) {
    return URLDecoder.decode(response.headers().firstValue("location").orElseThrow(), UTF_8);
  }

  /** Starts a login, and lets the provider issue a token for it. Returns the parameters that the provider got. */
  private Map<String, String> startOidc(FakeBrowser browser, String next, String claims) throws Exception {
    var response = browser.send("GET /ui/oidc/start?next=" + next, "");
    assertTrue(response.headers().firstValue("set-cookie").orElseThrow().contains("HttpOnly; SameSite=Lax; Secure"));
    var url = location(response).split("\\?", 2);
    assertEquals(provider.url() + "/authorize", url[0]);
    var parameters = parameters(url[1]);
    provider.idToken = provider.token(claims.isEmpty() ? "nonce: '" + parameters.get("nonce") + "'"
        : claims.replace("NONCE", requireNonNull(parameters.get("nonce"))));
    return parameters;
  }

  private static Map<String, String> parameters(String query) {
    var parameters = new HashMap<String, String>();
    for (var pair : query.split("&", -1)) {
      parameters.put(pair.replaceFirst("=.*", ""), pair.replaceFirst(".*?=", ""));
    }
    return parameters;
  }

  /** Returns the page at which the login ends. */
  private static String finishOidc(FakeBrowser browser, Map<String, String> started) throws Exception {
    var link = location(browser.send("GET /ui/oidc/callback?code=c1&state=" + started.get("state"), ""))
        .split("#ticket=", 2);
    if (link.length == 2) {
      assertEquals(200, browser.logIn("ticket", link[1]).statusCode());
    }
    return link[0];
  }

  @Test
  void oidc_logs_in_with_pkce_and_returns_to_a_page_of_the_console() throws Exception {
    var browser = new FakeBrowser(api);
    var started = startOidc(browser, "/ui/nodes%3Fq=a", "");
    assertEquals(List.of("k8s", "openid email profile", browser.origin() + "/ui/oidc/callback", "S256"),
        List.of("client_id", "scope", "redirect_uri", "code_challenge_method").stream().map(started::get).toList());
    assertEquals("/ui/nodes?q=a", finishOidc(browser, started));
    assertEquals("sso:ada", browser.user());
    assertEquals(List.of(FakeBrowser.SESSION), List.copyOf(browser.cookies.keySet()));
    var request = provider.tokenRequests.getLast().split(" ", 3);
    assertEquals("k8s:s%3A1", new String(Base64.getDecoder().decode(request[1]), UTF_8));
    assertEquals(List.of("code", "code_verifier", "grant_type", "redirect_uri"),
        parameters(request[2]).keySet().stream().sorted().toList(), "only the header names the client");
    var verifier = requireNonNull(parameters(request[2]).get("code_verifier"));
    assertEquals(started.get("code_challenge"),
        Base64.getUrlEncoder().withoutPadding().encodeToString(Sha256.of(verifier)));
    assertEquals("/ui/", finishOidc(browser, startOidc(browser, "//example.com/ui/", "")));
  }

  @Test
  void oidc_rejects_what_belongs_to_another_login() throws Exception {
    var browser = new FakeBrowser(api);
    var foreign = startOidc(new FakeBrowser(api), "", "");
    assertFailed("stale", "has not started the login", finishOidc(browser, foreign));
    var own = startOidc(browser, "", "");
    assertFailed("stale", "has not started the login", finishOidc(browser, foreign));
    assertFailed("denied", "access_denied",
        location(browser.send("GET /ui/oidc/callback?error=access_denied&state=" + own.get("state"), "")));
    provider.idToken = provider.token(FakeProvider.newKey(), "nonce: '" + own.get("nonce") + "'");
    assertFailed("token", "signature", finishOidc(browser, own));
    assertFailed("provider", "nonce", finishOidc(browser, startOidc(browser, "", "nonce: other")));
    assertFailed("provider", "another client",
        finishOidc(browser, startOidc(browser, "", "nonce: 'NONCE', aud: other")));
    assertFailed("token", "expired", finishOidc(browser, startOidc(browser, "", "nonce: 'NONCE', exp: 1")));
    assertEquals("", browser.user());
    assertFailed("unconfigured", "no OIDC provider", location(new FakeBrowser(other).send("GET /ui/oidc/start", "")));
  }

  @Test
  void failed_logins_cannot_flood_the_log() throws Exception {
    var browser = new FakeBrowser(api);
    for (int i = 0; i < 2; i++) {
      passed = passed.plusMinutes(1);
      log.list.clear();
      for (int request = 0; request < 21; request++) {
        assertEquals("/ui/#error=stale", location(browser.send("GET /ui/oidc/callback", "")));
      }
      assertEquals(20, log.list.size());
    }
    passed = passed.plusMinutes(1);
  }

  private void assertFailed(String code, String phrase, String location) {
    assertEquals("/ui/#error=" + code, location);
    var logged = log.list.removeLast().getFormattedMessage();
    assertTrue(logged.contains(phrase), logged);
  }
}
