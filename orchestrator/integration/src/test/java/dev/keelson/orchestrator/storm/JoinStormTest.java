package dev.keelson.orchestrator.storm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.bootstrap.ClusterInfoController;
import dev.keelson.orchestrator.controller.bootstrap.TokenCleanerController;
import dev.keelson.orchestrator.controller.certificate.ApprovalController;
import dev.keelson.orchestrator.controller.certificate.CsrCleanerController;
import dev.keelson.orchestrator.controller.certificate.SigningController;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.States;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.pki.SigningRequest;
import dev.keelson.orchestrator.value.Times;
import dev.keelson.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** What nodes join with: requests for certificates, and tokens, which others delete, make anew and prolong. */
final class JoinStormTest {
  private static final int STEPS = 250;
  private static final int NAMES = 3;
  private static final ResourceType REQUESTS = ResourceTypes.CERTIFICATE_SIGNING_REQUESTS;
  private static final ObjectKey INFO = new ObjectKey("kube-public", "cluster-info");

  @TempDir
  private Path directory;

  private SimulatedApi api;
  private ApiClient client;
  private TestEnvironment world;

  @BeforeEach
  void start() {
    api = SimulatedApi.start(directory);
    client = api.admin();
    world = new TestEnvironment(api);
  }

  @AfterEach
  void stop() {
    api.close();
  }

  @Seeds(3)
  void a_certificate_is_for_the_key_that_was_approved(long seed) throws Exception {
    var random = new SplittableRandom(seed);
    var waiting = new HashSet<String>();
    try (var storm = new Storm(api, seed, REQUESTS)) {
      storm.run(ApprovalController::new);
      storm.run(context -> new SigningController(context, new Issuer(context.clock(), new SecureRandom()),
          api.keys().signer()::orElseThrow, Duration.ofDays(1)));
      storm.run(CsrCleanerController::new);
      for (int step = 0; step < STEPS; step++) {
        storm.step();
        var name = "x" + random.nextInt(NAMES);
        switch (random.nextInt(10)) {
          case 0, 1 -> TestEnvironment.unlessLate(() -> apply(name, "kube-apiserver-client-kubelet"));
          case 2 -> TestEnvironment.unlessLate(() -> apply(name, "kube-apiserver-client"));
          case 3 -> TestEnvironment.unlessLate(() -> delete(name, waiting));
          case 4 -> TestEnvironment.unlessLate(() -> decide(name, random.nextBoolean() ? "Approved" : "Denied"));
          default -> { }
        }
        check(waiting);
        if (random.nextInt(60) == 0) {
          storm.outage(Duration.ofHours(2));
        }
      }
      storm.calm("a certificate for each node", () -> {
        for (int node = 0; node < NAMES; node++) {
          var name = "node" + node;
          TestEnvironment.unlessLate(() -> apply(name, "kube-apiserver-client-kubelet"));
        }
      }, () -> client.list(REQUESTS, Selection.ALL).items().stream()
          .filter(each -> Metadata.name(each).startsWith("node") && each.path("status").has("certificate"))
          .count() == NAMES);
    }
  }

  private void apply(String name, String signer) {
    var request = Base64.getEncoder().encodeToString(NodeCredentials.createCsr(name).pem().getBytes(UTF_8));
    client.create(REQUESTS, "", Yaml.object("""
        metadata: {name: %s}
        spec: {signerName: kubernetes.io/%s, usages: [digital signature, client auth], request: %s}
        """.formatted(name, signer, request)));
  }

  private void delete(String name, Set<String> waiting) {
    waiting.remove(Metadata.uid(client.get(REQUESTS, ObjectKey.of(name))));
    client.delete(REQUESTS, ObjectKey.of(name), Deletion.defaults());
  }

  private void decide(String name, String type) {
    var request = client.get(REQUESTS, ObjectKey.of(name));
    request.withObjectProperty("status").withArrayProperty("conditions").addObject()
        .put("type", type).put("status", "True").put("reason", "Test");
    client.put(REQUESTS, ObjectKey.of(name), "approval", request);
  }

  /** Requests without an answer stay, unless somebody deletes them. */
  private void check(Set<String> waiting) throws IOException {
    var now = client.list(REQUESTS, Selection.ALL).items();
    var there = now.stream().map(Metadata::uid).collect(Collectors.toSet());
    assertTrue(there.containsAll(waiting), "a request goes that has no answer");
    waiting.clear();
    for (var request : now) {
      var certificate = request.at("/status/certificate").asText("");
      if (!certificate.isEmpty()) {
        assertTrue(States.isTrue(request, "Approved") && !States.isTrue(request, "Denied"), request::toString);
        var asked = SigningRequest.parse(Base64.getDecoder().decode(request.at("/spec/request").asText()));
        assertEquals(asked.key(), NodeCredentials.chain(Base64.getDecoder().decode(certificate), "").getFirst()
            .getPublicKey());
      } else if (request.path("status").path("conditions").isEmpty()) {
        waiting.add(Metadata.uid(request));
      }
    }
  }

  @Seeds(3)
  void tokens_go_when_they_have_ended_and_sign_until_then(long seed) throws InterruptedException {
    client.create(ResourceTypes.CONFIG_MAPS, INFO.namespace(),
        Yaml.object("{metadata: {name: cluster-info}, data: {kubeconfig: hello}}"));
    var random = new SplittableRandom(seed);
    try (var storm = new Storm(api, seed, ResourceTypes.SECRETS, ResourceTypes.CONFIG_MAPS)) {
      storm.run(ClusterInfoController::new);
      storm.run(TokenCleanerController::new);
      for (int step = 0; step < STEPS; step++) {
        var living = living(storm.now());
        storm.step();
        living.forEach(token -> assertFalse(isGoing(token), () -> "a token goes that has not ended: " + token));
        var id = "abcde" + random.nextInt(NAMES);
        switch (random.nextInt(10)) {
          case 0 -> TestEnvironment.unlessLate(() -> create(id, storm.now().plus(Duration.ofHours(1))));
          case 1, 2 -> TestEnvironment.unlessLate(() -> prolong(id, storm.now().plus(Duration.ofHours(1))));
          case 3 -> TestEnvironment.unlessLate(
              () -> client.delete(ResourceTypes.SECRETS, key(id), Deletion.defaults()));
          case 4 -> tokens().stream().findAny().ifPresent(token -> world.hold(ResourceTypes.SECRETS, token));
          case 5 -> world.release(ResourceTypes.SECRETS, "kube-system");
          default -> { }
        }
        if (random.nextInt(20) == 0) {
          storm.outage(Duration.ofMinutes(random.nextInt(90)));
        }
      }
      storm.calm("signatures of living tokens alone", () -> {
        world.release(ResourceTypes.SECRETS, "kube-system");
        TestEnvironment.unlessLate(() -> create("abcdef", storm.now().plus(Duration.ofDays(9))));
      }, () -> !living(storm.now()).isEmpty() && tokens().size() == living(storm.now()).size()
          && signatures().equals(living(storm.now()).stream()
              .map(name -> name.replace("bootstrap-token", "jws-kubeconfig")).collect(Collectors.toSet())));
    }
  }

  private static ObjectKey key(String id) {
    return new ObjectKey("kube-system", "bootstrap-token-" + id);
  }

  private void create(String id, Instant end) {
    client.create(ResourceTypes.SECRETS, "kube-system", Yaml.object("""
        metadata: {name: bootstrap-token-%s}
        type: bootstrap.kubernetes.io/token
        stringData: {token-id: %s, token-secret: "0123456789abcdef", usage-bootstrap-signing: "true", expiration: '%s'}
        """.formatted(id, id, Times.seconds(end))));
  }

  private void prolong(String id, Instant end) {
    client.patch(ResourceTypes.SECRETS, key(id),
        Patch.merge(Yaml.object("{stringData: {expiration: '%s'}}".formatted(Times.seconds(end)))));
  }

  private List<ObjectNode> tokens() {
    return client.list(ResourceTypes.SECRETS, Selection.of("kube-system")).items().stream()
        .filter(secret -> Metadata.name(secret).startsWith("bootstrap-token-")).toList();
  }

  private Set<String> living(Instant now) {
    return tokens().stream().filter(token -> !Metadata.isDeleting(token))
        .filter(token -> Times.parse(new String(
            Base64.getDecoder().decode(token.at("/data/expiration").asText()), UTF_8)).isAfter(now))
        .map(Metadata::name).collect(Collectors.toSet());
  }

  private boolean isGoing(String name) {
    return tokens().stream().filter(token -> Metadata.name(token).equals(name)).allMatch(Metadata::isDeleting);
  }

  private Set<String> signatures() {
    return client.get(ResourceTypes.CONFIG_MAPS, INFO).path("data").properties().stream().map(entry -> entry.getKey())
        .filter(name -> !name.equals("kubeconfig")).collect(Collectors.toSet());
  }
}
