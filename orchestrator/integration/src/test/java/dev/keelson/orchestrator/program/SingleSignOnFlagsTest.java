package dev.keelson.orchestrator.program;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.PlainObject;
import com.nimbusds.jose.crypto.MACSigner;
import dev.keelson.base.GoQuote;
import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.authn.TokenChain;
import dev.keelson.orchestrator.authn.WebhookTokens;
import dev.keelson.orchestrator.authn.oidc.AuthenticationConfig;
import dev.keelson.orchestrator.authn.oidc.OidcTokens;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.authz.Authorizer;
import dev.keelson.orchestrator.authz.Decision;
import dev.keelson.orchestrator.authz.FixedAuthorizer;
import dev.keelson.orchestrator.authz.webhook.AuthorizationConfig;
import dev.keelson.orchestrator.authz.webhook.ConfiguredAuthorizers;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.server.SingleSignOn;
import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** From the flags and files to the decisions, against a fake provider and with a clock that the test moves. */
final class SingleSignOnFlagsTest {
  private static final List<String> API = List.of("api");
  private static final String HEAD = "apiVersion: apiserver.config.k8s.io/v1\nkind: ";
  private static final String SUB = "claimMappings: {username: {claim: sub, prefix: ''}}";
  private static final User BOB = new User("bob", "", List.of("ops"), Map.of());
  private static final Attributes GUARDED = Attributes.ofResource(BOB, "get", "", "pods", "prod", "");

  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.ofEpochSecond(2_000_000_000));
  private final InstantSource clock = () -> requireNonNull(now.get());
  private final OidcTokens oidc = new OidcTokens(API, clock);
  private final Path directory;
  private final FakeProvider provider;

  SingleSignOnFlagsTest(@TempDir Path directory) throws Exception {
    this.directory = directory;
    this.provider = new FakeProvider(directory);
  }

  @AfterEach
  void stop() {
    oidc.close();
    provider.close();
  }

  private static SingleSignOn settings(String... words) throws IOException {
    var flags = new ApiFlags();
    new CommandLine(flags).parseArgs(words);
    return flags.singleSignOn.settings("https://own", flags.authorizationModes, flags.authorizationPolicyFile);
  }

  private void byFlags(String... more) throws IOException {
    oidc.configure(List.of(settings(Stream.concat(Stream.of(more), Stream.of("--oidc-issuer-url=" + provider.url(),
        "--oidc-client-id=k8s", "--oidc-ca-file=" + provider.authority, "--oidc-signing-algs=RS256,ES256"))
        .toArray(String[]::new)).issuer().orElseThrow()));
  }

  private void byFile(String rules) throws IOException {
    var text = HEAD + "AuthenticationConfiguration\njwt:\n- issuer: {url: '" + provider.url()
        + "', audiences: [x, k8s], audienceMatchPolicy: MatchAny, certificateAuthority: "
        + GoQuote.quote(Files.readString(provider.authority)) + "}\n" + rules.indent(2);
    var bytes = text.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_16);
    oidc.configure(AuthenticationConfig.read(TextFile.decode("a.yaml", bytes), "https://own").issuers());
  }

  private User user(String token) {
    return oidc.authenticate(token, API).orElseThrow().user();
  }

  private void assertRejected(String part, String token) {
    assertFails(BadCredentials.class, part, () -> oidc.authenticate(token, API));
  }

  private static void assertFails(Class<? extends Exception> type, String part, Executable call) {
    var message = String.valueOf(assertThrows(type, call).getMessage());
    assertTrue(message.contains(part), message);
  }

  private void pass(int seconds) {
    now.set(clock.instant().plusSeconds(seconds));
  }

  @Test
  void flags_map_claims_and_reject_what_is_not_valid() throws Exception {
    byFlags("--oidc-groups-claim=groups", "--oidc-groups-prefix=g:", "--oidc-required-claim=sub=ada");
    assertEquals(new User(provider.url() + "#ada", "", List.of("g:dev"), Map.of(Names.CREDENTIAL_ID, List.of("JTI=7"))),
        user(provider.token("groups: dev, jti: '7'")));
    assertEquals(List.of("g:remote"), user(provider.token(
        "_claim_names: {groups: s}, _claim_sources: {s: {endpoint: '" + provider.url() + "/groups'}}")).groups());
    assertRejected("audience", provider.token("aud: [other]"));
    assertRejected("expired", provider.token("exp: null"));
    assertRejected("lacks the source", provider.token("_claim_names: {groups: s}, _claim_sources: {t: {}}"));
    assertEquals(List.of(), user(provider.token("_claim_names: {groups: s}, _claim_sources: {s: {JWT: a}}")).groups());
    assertEquals(List.of(), user(provider.token("nbf: 2000000060")).groups());
    assertRejected("not valid yet", provider.token("nbf: 2000000061"));
    assertRejected("not a number", provider.token("nbf: tomorrow"));
    assertRejected("required claim", provider.token("sub: bob"));
    assertEquals(Optional.empty(), oidc.authenticate(provider.token("iss: other"), API));
    var brief = provider.token("exp: 2000000002");
    assertFails(BadCredentials.class, "audiences", () -> oidc.authenticate(brief, List.of("vault")));
    pass(2);
    assertRejected("expired", brief);
    byFlags("--oidc-username-claim=email");
    assertEquals("a@b", user(provider.token("email: a@b")).name());
    assertRejected("not verified", provider.token("email: a@b, email_verified: false"));
    assertRejected("not verified", provider.token("email: a@b, email_verified: 'false'"));
  }

  @Test
  void keys_and_decisions_come_only_from_a_server_with_the_right_certificate() throws Exception {
    var otherName = provider.url().replace("127.0.0.1", "localhost");
    oidc.configure(settings("--oidc-issuer-url=" + otherName, "--oidc-client-id=k8s", "--oidc-signing-algs=ES256",
        "--oidc-ca-file=" + provider.authority).issuer().stream().toList());
    assertRejected("x509", provider.token("iss: '" + otherName + "'"));
    oidc.configure(settings("--oidc-issuer-url=" + provider.url(), "--oidc-client-id=k8s", "--oidc-signing-algs=ES256")
        .issuer().stream().toList());
    assertRejected("unknown authority", provider.token(""));
    Files.writeString(provider.kubeconfig, Files.readString(provider.kubeconfig).replace(provider.url(), otherName));
    provider.status = "{allowed: true}";
    var decision = webhookBeforeAllow("Deny").decide(GUARDED);
    assertTrue(decision.isDenied() && decision.error().contains("x509"), decision::toString);
  }

  @Test
  void a_hanging_issuer_delays_only_tokens_with_unknown_keys() throws Exception {
    byFlags("--oidc-username-prefix=-");
    assertEquals("ada", user(provider.token("")).name());
    var stranger = provider.token(FakeProvider.newKey(), "");
    var known = provider.token("sub: bob");
    pass(1);
    provider.hang();
    var waiting = CompletableFuture.runAsync(() -> assertRejected("signature", stranger), Thread::startVirtualThread);
    provider.isHanging.join();
    assertEquals("bob", user(known).name());
    assertFalse(waiting.isDone());
    provider.resume();
    waiting.join();
  }

  @Test
  void a_token_cannot_choose_a_symmetric_algorithm_or_none() throws Exception {
    byFlags();
    var symmetric = new JWSObject(new JWSHeader(JWSAlgorithm.HS256), provider.claims(""));
    symmetric.sign(new MACSigner(provider.key().toPublicKey().getEncoded()));
    assertRejected("algorithm", symmetric.serialize());
    assertEquals(Optional.empty(), oidc.authenticate(new PlainObject(provider.claims("")).serialize(), API));
  }

  @Test
  void keys_follow_the_issuer_through_outages_and_rotation_with_few_fetches() throws Exception {
    provider.isDown = true;
    byFlags();
    assertRejected("status 404", provider.token(""));
    provider.isDown = false;
    pass(1);
    var old = provider.token("");
    assertEquals(provider.url() + "#ada", user(old).name());
    for (int i = 0; i < 5; i++) {
      assertRejected("signature", provider.token(FakeProvider.newKey(), ""));
    }
    assertEquals(1, provider.keyFetches.get());
    provider.isDown = true;
    pass(60);
    byFlags("--oidc-username-prefix=-");
    assertRejected("status 404", provider.token(FakeProvider.newKey(), ""));
    assertEquals("ada", user(old).name());
    provider.isDown = false;
    provider.rotate();
    pass(60);
    assertEquals("ada", user(provider.token("")).name());
    assertRejected("signature", old);
  }

  @Test
  void a_file_maps_and_validates_with_expressions() throws Exception {
    byFile("""
        claimValidationRules: [{expression: 'claims.?email_verified.orValue(true)', message: unverified}]
        claimMappings:
          username: {expression: claims.email}
          groups: {expression: 'claims.roles.split(",")'}
          uid: {claim: sub}
          extra: [{key: example.com/team, valueExpression: 'claims.?team.orValue("")'}]
        userValidationRules: [{expression: "user.groups.all(g, !g.startsWith('system:'))", message: reserved}]
        """);
    assertEquals(new User("a@b", "ada", List.of("x", "y"), Map.of("example.com/team", List.of("t"))),
        user(provider.token("email: a@b, roles: 'x,y', team: t")));
    assertEquals(Map.of(), user(provider.token("email: a@b, roles: x")).extra());
    assertRejected("unverified", provider.token("email: a@b, roles: x, email_verified: false"));
    assertRejected("reserved", provider.token("email: a@b, roles: 'system:masters'"));
    assertRejected("groups.expression", provider.token("email: a@b"));
  }

  @Test
  void expressions_can_limit_lifetimes_revoke_tokens_and_read_nested_claims() throws Exception {
    byFile("""
        claimValidationRules: [{expression: 'claims.exp - claims.nbf <= 86400', message: too long}]
        claimMappings:
          username: {expression: claims.account.name}
          groups: {expression: "has(claims.roles) ? claims.roles.map(role, 'r:' + role) : []"}
        userValidationRules:
        - expression: "!(user.extra[?'authentication.kubernetes.io/credential-id'][0].orValue('') in ['JTI=lost'])"
          message: revoked
        """);
    var valid = "nbf: 2000000000, exp: 2000086400, account: {name: eve}";
    assertEquals(new User("eve", "", List.of(), Map.of()), user(provider.token(valid)));
    assertEquals(List.of("r:a"), user(provider.token(valid + ", roles: [a], jti: kept")).groups());
    assertRejected("revoked", provider.token(valid + ", jti: lost"));
    assertRejected("too long", provider.token(valid.replace("86400", "86401")));
    assertRejected("not a string", provider.token(valid.replace("eve", "[eve]")));
  }

  @Test
  void a_file_has_one_document() throws IOException {
    var head = "# people\n---\n" + HEAD + "AuthenticationConfiguration\n";
    var closed = "anonymous: {enabled: false}\n";
    assertTrue(AuthenticationConfig.read(new TextFile("a.yaml", head + closed + "---\n# end\n"), "").anonymous()
        .isPresent());
    assertFails(IOException.class, "line 6: a second YAML document",
        () -> AuthenticationConfig.read(new TextFile("a.yaml", head + "---\n" + closed), ""));
  }

  @Test
  void flags_that_contradict_each_other_are_refused_before_the_store_is_opened() throws IOException {
    var file = Files.writeString(directory.resolve("a.yaml"), HEAD + "AuthenticationConfiguration\nanonymous: {}");
    assertFails(IOException.class, "--anonymous-auth and the field anonymous",
        () -> settings("--authentication-config=" + file, "--anonymous-auth=true"));
    assertFails(IOException.class, "need each other", () -> settings("--authorization-mode=RBAC,Webhook"));
    assertFails(IOException.class, "need each other",
        () -> settings("--authorization-webhook-config-file=" + provider.kubeconfig));
  }

  @Test
  void an_authorizer_that_cannot_be_created_is_refused_before_the_store_is_opened() throws IOException {
    assertFails(IOException.class, "=RBCA is unknown; valid modes", () -> settings("--authorization-mode=Node,RBCA"));
    assertFails(IOException.class, "ABAC needs a policy", () -> settings("--authorization-mode=ABAC"));
    var file = Files.writeString(directory.resolve("z.yaml"),
        HEAD + "AuthorizationConfiguration\nauthorizers: [{type: ABAC, name: abac}]");
    assertFails(IOException.class, "ABAC needs a policy", () -> settings("--authorization-config=" + file));
    var policy = directory.resolve("policy.jsonl");
    String[] words = {"--authorization-mode=ABAC", "--authorization-policy-file=" + policy};
    assertFails(IOException.class, "policy.jsonl", () -> settings(words));
    Files.writeString(policy, "");
    assertEquals(SingleSignOn.NONE, settings(words));
  }

  @Test
  void a_guest_of_the_token_webhook_is_not_in_the_group_of_authenticated_users() throws IOException {
    var tokens = new TokenChain(List.of(tokenWebhook()));
    Map.of("username: 'system:anonymous'", false, "username: guest, groups: ['system:unauthenticated']", false,
        "username: bob", true).forEach((user, expected) -> {
          provider.status = "{authenticated: true, user: {" + user + "}}";
          assertEquals(expected, tokens.authenticate(user, API).orElseThrow().user().isIn(Names.AUTHENTICATED), user);
        });
  }

  private WebhookTokens tokenWebhook() throws IOException {
    return new WebhookTokens(settings("--authentication-token-webhook-config-file=" + provider.kubeconfig)
        .tokenWebhook().orElseThrow(), API, clock);
  }

  @Test
  void a_mistake_in_a_file_or_a_flag_is_named() {
    Map.of(SUB + "\nuserValidationRule: []", "line 6: jwt[0].userValidationRule: Forbidden: unknown field; did you",
        SUB + "\n" + SUB, "claimMappings",
        "claimMappings: {username: {claim: sub}}", "needs a prefix",
        "claimMappings: {username: {expression: claims.email}}", "email_verified",
        "claimMappings: {username: {expression: '1 +'}}", "compilation failed",
        SUB + "\nuserValidationRules: [{expression: user.uid}]", "must evaluate to bool")
        .forEach((rules, part) -> assertFails(IOException.class, part, () -> byFile(rules)));
    Map.of("--oidc-client-id=a", "needs --oidc-issuer-url",
        "--oidc-issuer-url=http://a", "https://",
        "--oidc-issuer-url=https://a --oidc-client-id=a --oidc-signing-algs=HS256", "not supported",
        "--oidc-issuer-url=https://a --authentication-config=a", "exclude each other",
        "--authorization-mode=RBAC --authorization-config=a", "exclude each other")
        .forEach((words, part) -> assertFails(IOException.class, part, () -> settings(words.split(" "))));
  }

  @Test
  void the_token_webhook_is_retried_and_only_its_answers_are_cached() throws Exception {
    var tokens = tokenWebhook();
    provider.status = "{authenticated: true, user: {username: bob, groups: [ops]}}";
    provider.failures.addAll(List.of(403, 503));
    assertFails(BadCredentials.class, "status 403", () -> tokens.authenticate("t", API));
    assertEquals(List.of("ops"), tokens.authenticate("t", API).orElseThrow().user().groups());
    assertEquals(Yaml.node("{apiVersion: authentication.k8s.io/v1beta1, kind: TokenReview,"
        + " spec: {token: t, audiences: [api]}}"), provider.reviews.getLast());
    assertEquals(Optional.empty(), tokens.authenticate("t", List.of("vault")));
    provider.status = "{authenticated: false}";
    assertTrue(tokens.authenticate("t", API).isPresent());
    pass(120);
    assertEquals(Optional.empty(), tokens.authenticate("t", API));
    assertEquals(5, provider.reviews.size());
  }

  private Authorizer webhookBeforeAllow(String policy) throws IOException {
    var chain = new ConfiguredAuthorizers(Map.of("AlwaysAllow", FixedAuthorizer.ALWAYS_ALLOW), clock);
    chain.configure(AuthorizationConfig.read(TextFile.read(Files.writeString(directory.resolve("z.yaml"), HEAD + """
        AuthorizationConfiguration
        authorizers:
        - type: Webhook
          name: guard
          webhook:
            timeout: 30s
            subjectAccessReviewVersion: v1
            matchConditionSubjectAccessReviewVersion: v1
            failurePolicy: %s
            connectionInfo: {type: KubeConfigFile, kubeConfigFile: %s}
            matchConditions:
            - expression: request.resourceAttributes.namespace == 'prod'
            - expression: has(request.resourceAttributes)
        - {type: AlwaysAllow, name: rest}
        """.formatted(policy, provider.kubeconfig)))));
    return chain;
  }

  @Test
  void the_authorization_webhook_has_conditions_a_cache_and_a_failure_policy() throws Exception {
    var chain = webhookBeforeAllow("Deny");
    provider.status = "{denied: true, reason: frozen}";
    assertTrue(chain.decide(Attributes.ofPath(BOB, "get", "/api")).isAllowed());
    assertEquals(Decision.deny("frozen"), chain.decide(GUARDED));
    provider.status = "{allowed: false}";
    assertEquals(Decision.deny("frozen"), chain.decide(GUARDED));
    assertEquals(List.of(Yaml.node("{user: bob, groups: [ops], resourceAttributes: {namespace: prod, verb: get,"
        + " version: '*', resource: pods}}")), provider.reviews.stream().map(review -> review.path("spec")).toList());
    pass(30);
    provider.isDown = true;
    var failed = chain.decide(GUARDED);
    assertTrue(failed.isDenied() && failed.error().contains("status 404"), failed::toString);
    assertTrue(webhookBeforeAllow("NoOpinion").decide(GUARDED).isAllowed());
    provider.isDown = false;
    assertTrue(chain.decide(GUARDED).isAllowed());
  }

  @Test
  void the_timeout_of_one_request_does_not_fail_the_review_that_others_share() throws Exception {
    var chain = webhookBeforeAllow("NoOpinion");
    provider.status = "{denied: true, reason: frozen}";
    Thread.currentThread().interrupt();
    var decision = chain.decide(GUARDED);
    assertTrue(Thread.interrupted());
    assertEquals(Decision.deny("frozen"), decision);
  }

  @Test
  void a_request_that_times_out_during_authorization_is_not_executed() throws Exception {
    var maps = "/api/v1/namespaces/default/configmaps";
    try (var api = new AuditedApi(directory, "rules: [{level: None}]", "--authorization-mode=Webhook,AlwaysAllow",
        "--authorization-webhook-config-file=" + provider.kubeconfig)) {
      provider.hang();
      assertEquals(504, api.send("late", "bob", "POST " + maps + "?timeout=500ms", "{metadata: {name: late}}"));
      provider.resume();
      // A request is counted when its thread is done.
      var counted = List.<String>of();
      var patience = new Patience();
      while (counted.isEmpty()) {
        assertTrue(patience.lasts());
        counted = api.send(api.request("metrics", "alice", "GET /metrics", "")).body().lines()
            .filter(line -> line.startsWith("apiserver_request_total{") && line.contains("\"configmaps\"")
                && line.contains("code=\"5")).toList();
      }
      assertTrue(counted.getFirst().contains("code=\"504\""), counted::toString);
      assertEquals(404, api.send("read", "alice", "GET " + maps + "/late", ""));
    }
  }
}
