package dev.keelson.orchestrator.operations.certs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.certs.RotationRoutes.Step;
import dev.keelson.orchestrator.operations.shared.KeyHandover;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.KeyFlags;
import dev.keelson.orchestrator.pki.LiveKeys;
import dev.keelson.orchestrator.pki.NodeRotation;
import dev.keelson.orchestrator.pki.PkiDirectory;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.orchestrator.pki.TokenKeyRotation;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.MemoryStore;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two servers rotate the CAs. Each takes up the other's change only when the test says so. */
final class RotationTest {
  private static final InstantSource NOW = InstantSource.system();
  private static final NodeRotation NODES = NodeRotation.AUTHORITIES;

  private final MemoryStore store = new MemoryStore(true);
  private Optional<String> olderMember = Optional.empty();
  private LiveApi api;
  private Server a;
  private Server b;

  private final class Server {
    final Map<String, Path> flags = new HashMap<>();
    final Path pki;
    final LiveKeys keys;
    final KeyHandover handover;

    Server(Path pki, long id) throws IOException {
      this.pki = pki;
      keys = new LiveKeys(read());
      handover = new KeyHandover(store, pki, id,
          () -> List.of(new KeyHandover.Server(1, "a", true), new KeyHandover.Server(2, "b", true)));
      handover.onChange(() -> keys.set(read()));
    }

    ClusterKeys read() throws IOException {
      return new PkiDirectory(pki, new Issuer(NOW, new SecureRandom()), NOW)
          .ensure(KeyFlags.NONE, ServingNames.ofApiServer("localhost", List.of()));
    }

    void follow() throws IOException {
      handover.publish(_ -> Map.of());
    }

    RotationRoutes routes() {
      return new RotationRoutes(new ServerCertificates(pki, flag -> Optional.ofNullable(flags.get(flag))), handover,
          () -> olderMember, () -> equals(a) ? Map.of("b", b.report()) : Map.of("a", a.report()));
    }

    RotatedKey authorities() {
      return new RotatedCas(api.admin(), keys, "https://localhost:6443", NOW);
    }

    RotatedKey tokenKey() {
      return new RotatedTokenKey(api.admin(), keys, new TokenKeyRotation());
    }

    ObjectNode report() {
      var report = JsonNodeFactory.instance.objectNode();
      List.of(authorities(), tokenKey()).forEach(key -> routes().report(key, report));
      return report;
    }

    RotationProgress take(Step step) {
      return take(authorities(), step);
    }

    RotationProgress take(RotatedKey key, Step step) {
      return routes().executeStep(new Rotation(key, handover, pki, api.admin()), step);
    }

    void refuses(Step step, String cause) throws IOException {
      refuses(authorities(), step, cause);
    }

    void refuses(RotatedKey key, Step step, String cause) throws IOException {
      var before = SharedKeyFiles.read(pki);
      var text = assertThrows(Refusal.class, () -> take(key, step)).text();
      assertTrue(text.contains(cause), text);
      assertEquals(before, SharedKeyFiles.read(pki));
    }
  }

  @BeforeEach
  void start(@TempDir Path first, @TempDir Path second) throws IOException {
    api = LiveApi.start(first);
    SharedKeyFiles.install(second, SharedKeyFiles.read(first));
    a = new Server(first, 1);
    b = new Server(second, 2);
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private RotationProgress rotate() throws IOException {
    a.take(Step.BEGIN);
    b.follow();
    a.take(Step.CONTINUE);
    b.follow();
    return a.take(Step.CONTINUE);
  }

  private void addNode(String name, String ready) {
    var node = JsonNodeFactory.instance.objectNode();
    node.putObject("metadata").put("name", name);
    node.withArray("/status/conditions").addObject().put("type", "Ready").put("status", ready);
    api.admin().create(ResourceTypes.NODES, "", node);
  }

  private void nodeFollows(String name) {
    var patch = JsonNodeFactory.instance.objectNode();
    patch.withObject("/metadata/annotations")
        .put(NODES.usedAnnotation(), NODES.wanted(api.admin().get(Node.TYPE, ObjectKey.of(name))));
    api.admin().patch(ResourceTypes.NODES, ObjectKey.of(name), Patch.merge(patch));
  }

  private List<X509Certificate> trustedByAggregatedServers() throws IOException {
    var map = api.admin().get(ResourceTypes.CONFIG_MAPS,
        new ObjectKey("kube-system", "extension-apiserver-authentication"));
    return Certificates.parse(map.at("/data/requestheader-client-ca-file").asText(), "the ConfigMap");
  }

  @Test
  void a_second_command_on_another_server_continues_the_same_rotation() throws IOException {
    var old = a.keys.get().signer();
    assertEquals("server b", a.take(Step.BEGIN).waitingFor());
    assertEquals(old, a.keys.get().signer());
    a.refuses(Step.FORCE_FINISH, "the old key still signs");
    var next = Files.readString(a.pki.resolve("ca-next.key"));

    assertEquals("server a", b.take(Step.BEGIN).waitingFor());
    assertEquals("", a.take(Step.BEGIN).waitingFor());
    assertEquals(next, Files.readString(a.pki.resolve("ca.key")));
    assertEquals(SharedKeyFiles.read(a.pki), SharedKeyFiles.read(b.pki));
  }

  @Test
  void a_ready_node_is_awaited_and_one_that_is_down_holds_up_only_the_finish() throws IOException {
    addNode("up", "True");
    addNode("down", "Unknown");
    assertEquals("node up", rotate().waitingFor());
    nodeFollows("up");
    var done = a.take(Step.CONTINUE);
    assertEquals("", done.waitingFor());
    assertTrue(done.notes().getFirst().endsWith("node down."), done::toString);
    a.refuses(Step.FINISH, "still needed by node down");

    nodeFollows("down");
    assertEquals("server b", a.take(Step.FINISH).waitingFor());
    assertFalse(Files.exists(a.pki.resolve("ca-previous.key")));
  }

  @Test
  void aggregated_servers_trust_the_new_proxy_before_it_calls_and_the_old_one_until_the_finish() throws IOException {
    var old = a.keys.get().frontProxy().authorities().getFirst();
    a.take(Step.BEGIN);
    b.follow();
    a.take(Step.CONTINUE);
    var fresh = a.keys.get().frontProxy().authorities().getFirst();
    assertEquals(List.of(old, fresh), trustedByAggregatedServers());

    b.follow();
    a.take(Step.FINISH);
    b.follow();
    assertEquals("", a.take(Step.FINISH).waitingFor());
    assertEquals(List.of(fresh), trustedByAggregatedServers());
  }

  @Test
  void a_server_of_an_older_release_prevents_a_rotation() throws IOException {
    olderMember = Optional.of("member b runs an older release");
    a.refuses(Step.BEGIN, "member b runs an older release");
  }

  @Test
  void a_file_of_the_operator_that_would_become_invalid_prevents_a_rotation() throws IOException {
    a.flags.put("proxy-client-cert-file", a.pki.resolve("front-proxy-client.crt"));
    a.refuses(Step.BEGIN, "--proxy-client-cert-file");
    a.flags.put("client-ca-file", a.pki.resolve("ca.crt"));
    a.refuses(Step.BEGIN, "--client-ca-file");
  }

  @Test
  void a_file_of_the_operator_on_another_server_prevents_the_beginning_of_that_rotation_only() throws IOException {
    b.flags.put("proxy-client-cert-file", b.pki.resolve("front-proxy-client.crt"));
    a.refuses(Step.BEGIN, "the server b uses your own file in --proxy-client-cert-file");
    b.flags.put("client-ca-file", b.pki.resolve("ca.crt"));
    a.refuses(Step.BEGIN, "the server b uses your own file in --client-ca-file");

    b.flags.clear();
    b.flags.put("service-account-signing-key-file", b.pki.resolve("sa.key"));
    a.refuses(a.tokenKey(), Step.BEGIN, "the server b uses your own file in --service-account-signing-key-file");
    assertEquals("server b", a.take(Step.BEGIN).waitingFor());

    b.flags.put("client-ca-file", b.pki.resolve("ca.crt"));
    assertEquals("server b", a.take(Step.BEGIN).waitingFor());
  }
}
