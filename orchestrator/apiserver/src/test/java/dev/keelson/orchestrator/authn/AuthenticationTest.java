package dev.keelson.orchestrator.authn;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.pki.CertificateSpec;
import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.KeyFlags;
import dev.keelson.orchestrator.pki.PkiDirectory;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.request.FakeCall;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.user.ClientCertificates;
import dev.keelson.orchestrator.user.User;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuthenticationTest {
  private static final Instant NOW = Instant.parse("2026-11-21T12:00:00Z");
  private static final Issuer ISSUER = new Issuer(InstantSource.fixed(NOW), new SecureRandom());
  private static final FrontProxyUsers NO_PROXY =
      new FrontProxyUsers(new ClientCertificates(List.of(), InstantSource.system()), ProxyHeaders.DEFAULT);

  @TempDir private static Path directory;
  private static ClusterKeys ours;
  private static ClusterKeys theirs;

  @BeforeAll
  static void makeAuthorities() throws Exception {
    ours = keys("ours");
    theirs = keys("theirs");
  }

  private static ClusterKeys keys(String name) throws Exception {
    return new PkiDirectory(directory.resolve(name), ISSUER, InstantSource.fixed(NOW))
        .ensure(KeyFlags.NONE, new ServingNames(List.of("h"), List.of()));
  }

  @Test
  void a_certificate_names_a_user_and_groups() {
    var mia = client(ours, "mia", List.of("dev", "a,b=c"), Duration.ofHours(1));
    var user = at(NOW, true).authenticate(FakeCall.with().showing(mia.certificate()));
    assertEquals("mia", user.name());
    assertEquals(List.of("dev", "a,b=c", "system:authenticated"), user.groups());
    assertTrue(user.extra().toString().startsWith("{authentication.kubernetes.io/credential-id=[X509SHA256="));
    assertEquals(user, at(NOW, true).authenticate(
        FakeCall.with().showing(mia.certificate(), ours.signer().orElseThrow().certificate())));
  }

  @Test
  void certificates_that_prove_nothing_are_refused() {
    var authentication = at(NOW, true);
    var stranger = client(theirs, "mia", List.of(), Duration.ofHours(1)).certificate();
    assertThrows(Refusal.class, () -> authentication.authenticate(FakeCall.with().showing(stranger)));
    assertThrows(Refusal.class,
        () -> authentication.authenticate(FakeCall.with().showing(ours.serving().certificate())), "not for clients");
    var self = theirs.signer().orElseThrow().certificate();
    assertThrows(Refusal.class, () -> authentication.authenticate(FakeCall.with().showing(self)));
  }

  @Test
  void a_certificate_that_was_good_ends_on_time() {
    var mia = client(ours, "mia", List.of(), Duration.ofHours(1)).certificate();
    var time = new Instant[] {NOW};
    var authentication = new Authentication(NO_PROXY, new ClientCertificates(ours.clientAuthorities(), () -> time[0]),
        new TokenChain(List.of()), List.of("api"), _ -> true);
    assertEquals("mia", authentication.authenticate(FakeCall.with().showing(mia)).name());
    time[0] = NOW.plus(Duration.ofMinutes(61));
    assertThrows(Refusal.class, () -> authentication.authenticate(FakeCall.with().showing(mia)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Bearer t", "bearer t", "  Bearer   t  "})
  void a_token_names_a_user_also_beside_a_certificate_that_proves_nothing(String header) {
    var stranger = client(theirs, "mia", List.of(), Duration.ofHours(1)).certificate();
    var user = at(NOW, true).authenticate(FakeCall.with("Authorization", header).showing(stranger));
    assertEquals(new User("u", "1", List.of("system:authenticated"), Map.of()), user);
  }

  @Test
  void a_browser_sends_its_token_among_the_protocols() {
    var token = Base64.getUrlEncoder().withoutPadding().encodeToString("t".getBytes(StandardCharsets.UTF_8));
    assertEquals("u", at(NOW, true).authenticate(FakeCall.with("Sec-WebSocket-Protocol",
        "v4.channel.k8s.io, base64url.bearer.authorization.k8s.io." + token)).name());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Basic dTpw", "Bearer", "Bearer "})
  void who_shows_nothing_is_anonymous_where_that_is_allowed(String header) {
    var call = FakeCall.with("Authorization", header);
    assertEquals(User.ANONYMOUS, at(NOW, true).authenticate(call));
    assertThrows(Refusal.class, () -> at(NOW, false).authenticate(call));
  }

  @Test
  void a_wrong_token_is_not_anonymous() {
    var refused = assertThrows(
        Refusal.class, () -> at(NOW, true).authenticate(FakeCall.with("Authorization", "Bearer x")));
    assertEquals(401, refused.code());
    assertEquals("Unauthorized", refused.text());
  }

  @Test
  void impersonation_is_read_from_the_headers() {
    var wanted = Impersonation.of(FakeCall.with("Impersonate-User", "jane", "Impersonate-Group", "dev",
        "Impersonate-Group", "ops", "Impersonate-Extra-acme.com%2Fproject", "x", "Impersonate-Uid", "7")).orElseThrow();
    assertEquals(new User("jane", "7", List.of("dev", "ops", "system:authenticated"),
        Map.of("acme.com/project", List.of("x"))), wanted.user());
    assertTrue(Impersonation.of(FakeCall.with()).isEmpty());
    assertThrows(Refusal.class, () -> Impersonation.of(FakeCall.with("Impersonate-Group", "dev")));
  }

  @Test
  void an_impersonated_account_has_its_groups_and_the_anonymous_his() {
    var account = Impersonation.of(FakeCall.with("Impersonate-User", "system:serviceaccount:ns:sa")).orElseThrow();
    assertEquals(List.of("system:serviceaccounts", "system:serviceaccounts:ns", "system:authenticated"),
        account.user().groups());
    var nobody = Impersonation.of(FakeCall.with("Impersonate-User", "system:anonymous")).orElseThrow();
    assertEquals(User.ANONYMOUS, nobody.user());
  }

  private static Authentication at(Instant now, boolean anonymous) {
    var api = List.of("api");
    var tokens = assertDoesNotThrow(() -> StaticTokens.parse(new TextFile("tokens", "t,u,1"), api, _ -> { }));
    return new Authentication(NO_PROXY, new ClientCertificates(ours.clientAuthorities(), InstantSource.fixed(now)),
        new TokenChain(List.of(tokens)), api, _ -> anonymous);
  }

  private static Identity client(ClusterKeys by, String name, List<String> groups, Duration lifetime) {
    return ISSUER.issue(by.signer().orElseThrow(), CertificateSpec.client(name, groups, lifetime));
  }

  @Test
  void a_front_proxy_names_users_and_nobody_else_does() {
    var proxies = new ClientCertificates(theirs.clientAuthorities(), InstantSource.fixed(NOW));
    var authentication = new Authentication(new FrontProxyUsers(proxies, ProxyHeaders.DEFAULT),
        new ClientCertificates(ours.clientAuthorities(), InstantSource.fixed(NOW)), new TokenChain(List.of()),
        List.of("api"), _ -> true);
    var headers = new String[] {"X-Remote-User", "jane", "X-Remote-Group", "dev", "X-Remote-Group", "ops",
        "X-Remote-Extra-Acme.com%2Fproject", "x"};
    var proxy = client(theirs, "front-proxy-client", List.of(), Duration.ofHours(1)).certificate();
    assertEquals(new User("jane", "", List.of("dev", "ops", "system:authenticated"),
        Map.of("acme.com/project", List.of("x"))), authentication.authenticate(FakeCall.with(headers).showing(proxy)));
    var usual = ProxyHeaders.DEFAULT;
    var withUid = new FrontProxyUsers(proxies, new ProxyHeaders(usual.proxies(), usual.users(),
        List.of(ProxyHeaders.UID), usual.groups(), usual.extraPrefixes()));
    var identified = FakeCall.with("X-Remote-User", "jane", "X-Remote-Uid", "7").showing(proxy);
    assertEquals("7", withUid.authenticate(identified).orElseThrow().uid());
    assertEquals("", authentication.authenticate(identified).uid());
    var octets = "J\u00c3\u00bcrgen"; // in UTF-8, as it comes from a connection
    assertEquals("J\u00fcrgen",
        authentication.authenticate(FakeCall.with("X-Remote-User", octets).showing(proxy)).name());
    assertEquals("J\u00fcrgen", Impersonation.of(FakeCall.with("Impersonate-User", octets)).orElseThrow().name());
    var mia = client(ours, "mia", List.of(), Duration.ofHours(1)).certificate();
    assertEquals("mia", authentication.authenticate(FakeCall.with(headers).showing(mia)).name());
    assertEquals(User.ANONYMOUS, authentication.authenticate(FakeCall.with(headers)));
    var other = client(theirs, "other", List.of(), Duration.ofHours(1)).certificate();
    assertThrows(Refusal.class, () -> authentication.authenticate(FakeCall.with(headers).showing(other)));
    assertThrows(Refusal.class, () -> authentication.authenticate(FakeCall.with().showing(proxy)), "it names nobody");
  }
}
