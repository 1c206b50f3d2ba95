package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.agent.node.join.CaAdoption;
import dev.keelson.agent.node.join.Joining;
import dev.keelson.agent.node.join.KnownServers;
import dev.keelson.agent.node.join.MemberTransport;
import dev.keelson.agent.node.join.Membership;
import dev.keelson.agent.node.join.RotationFollower;
import dev.keelson.agent.node.join.ServingCertificate;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.Informer;
import dev.keelson.orchestrator.client.join.JoinTicket;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Kubeconfig;
import dev.keelson.orchestrator.pki.NodeRotation;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rotates every key of three real servers. The node is the certificate code of an agent, in this process. */
@Tag("api")
final class KeyRotationIT {
  private static final InstantSource NOW = InstantSource.system();
  private static final String CONTROLLERS = "--controllers=certificatesigningrequest-approving,"
      + "certificatesigningrequest-signing,root-ca-certificate-publisher";

  @TempDir
  private Path home;

  @Test
  void every_key_is_replaced_while_old_credentials_work_until_the_finish() throws Exception {
    try (var a = new JoiningServer(home, "a"); var b = new JoiningServer(home, "b");
        var c = new JoiningServer(home, "c"); var node = new Closer()) {
      TokenKeyFiles.in(a.pki());
      a.start("--name=a", "--listen-peer-urls=" + a.peerUrl(), "--initial-advertise-peer-urls=" + a.peerUrl(),
          CONTROLLERS).awaitReady();
      var ticket = a.token("--as=server");
      b.join(ticket, CONTROLLERS).awaitReady();
      c.join(ticket, CONTROLLERS).awaitReady();
      rotateTokenKey(a, b);
      var nodeTicket = a.token();
      startNode(nodeTicket, node);

      var oldAdmin = Files.copy(b.pki().resolve("admin.conf"), home.resolve("old.conf"));
      var oldAuthority = Files.copy(b.pki().resolve("ca.crt"), home.resolve("old.crt"));
      c.kill();
      expect(0, "The new CA signs", certs(a, "rotate-ca"));
      var authority = Certificates.read(a.pki().resolve("ca.crt")).getFirst();
      assertNotEquals(Certificates.read(oldAuthority).getFirst(), authority);
      expect(0, Certificates.pem(List.of(authority)), kubectl(oldAdmin, "get", "configmap", "kube-root-ca.crt",
          "-o", "jsonpath={.data.ca\\.crt}"));
      expect(1, "still needed by server c", certs(b, "rotate-ca", "--finish"));
      expect(0, "ca-previous", keelson("certs", "--cert-dir=" + b.pki()));

      c.join(ticket, CONTROLLERS).awaitReady();
      expect(0, "Only the present CA", certs(c, "rotate-ca", "--finish"));
      assertEquals(SharedKeyFiles.read(a.pki()), SharedKeyFiles.read(c.pki()));
      expect(1, "logged in", kubectl(oldAdmin, "get", "--raw=/api/v1/nodes"));
      expect(0, "ok", run("curl", "-sS", "--cacert", oldAuthority.toString(), b.url() + "/livez"));
      var credentials = Kubeconfig.read(home.resolve("node/pki/server-0.kubeconfig")).orElseThrow();
      assertEquals(List.of(authority), credentials.authorities());
      credentials.identity().certificate().verify(authority.getPublicKey());
      Certificates.read(home.resolve("node/pki/serving.pem")).getFirst().verify(authority.getPublicKey());
      rotateJoinTokens(a, b, ticket, nodeTicket);
    }
  }

  private void rotateTokenKey(JoiningServer a, JoiningServer b) {
    var old = accountToken(a);
    expect(0, "The new service account key signs", certs(a, "rotate-service-account-key"));
    expect(0, "APIVersions", get(b, old));
    var fresh = accountToken(b);
    expect(0, "Only the present", certs(b, "rotate-service-account-key", "--finish"));
    expect(0, "Unauthorized", get(b, old));
    expect(0, "APIVersions", get(a, fresh));
  }

  private void rotateJoinTokens(JoiningServer a, JoiningServer b, String ticket, String nodeTicket) throws Exception {
    assertEquals(ticket.split("@", -1)[0], a.token("--as=server").split("@", -1)[0]);
    var late = new Membership(home.resolve("late"), "late", NOW);
    new Joining(late, NOW).ensureMember(Optional.of(JoinTicket.parse(nodeTicket)));
    var fresh = a.token("--rotate").split("@", -1)[0];
    Await.until("the new node token is valid", JoiningServer.LIMIT, b::log,
        () -> get(b, fresh).output().contains("APIVersions"));
    Await.until("the old node token is invalid", JoiningServer.LIMIT, a::log,
        () -> get(a, nodeTicket.split("@", -1)[0]).output().contains("Unauthorized"));
    var token = a.token("--as=server", "--rotate").split("@", -1)[0];
    Await.until("the other server has the new token", JoiningServer.LIMIT, b::log,
        () -> run("cat", b.pki().resolve("server-token").toString()).output().contains(token));
  }

  private void startNode(String ticket, Closer parts) throws IOException, InterruptedException {
    var data = Files.createDirectories(home.resolve("node"));
    var membership = new Membership(data.resolve("pki"), "n1", NOW);
    new Joining(membership, NOW).ensureMember(Optional.of(JoinTicket.parse(ticket)));
    var servers = KnownServers.open(data, membership.kubeconfigs(), List.of());
    var member = parts.add(MemberTransport.open(membership, servers.learned(), NOW, _ -> { }));
    var client = new RestClient(member);
    client.create(ResourceTypes.NODES, "", new ObjectMapper().readValue("""
        {"metadata": {"name": "n1"}, "status": {"addresses": [{"type": "InternalIP", "address": "127.0.0.9"}],
         "conditions": [{"type": "Ready", "status": "True"}]}}""", ObjectNode.class));
    var file = data.resolve("pki/serving.pem");
    var serving = parts.add(new ServingCertificate(new ServingCertificate.Settings("n1",
        new ServingNames(List.of("n1"), List.of(InetAddress.ofLiteral("127.0.0.9"))), file,
        Kubeconfig.read(membership.kubeconfigs().getFirst()).orElseThrow().authorities(),
        ServingCertificate.Requests.ALWAYS), client, NOW));
    serving.start(_ -> { });
    Await.until("the node has a serving certificate", JoiningServer.LIMIT, () -> "", () -> Files.exists(file));
    var follower = parts.add(RotationFollower.start(
        NodeRotation.AUTHORITIES, "n1", client, new CaAdoption(member, servers, serving, _ -> { })));
    var _ = parts.add(Informer.start(client, ResourceTypes.NODES, Selection.ofFields("metadata.name=n1"),
        new SplittableRandom(1)))
              .listen((_, after) -> after.map(Node::of).ifPresent(follower::nodeChanged));
  }

  private String accountToken(JoiningServer server) {
    var created = kubectl(server.pki().resolve("admin.conf"), "create", "token", "default");
    assertEquals(0, created.exit(), created.output());
    return created.output().strip();
  }

  private Command get(JoiningServer server, String bearer) {
    return run("curl", "-sS", "--cacert", server.pki().resolve("ca.crt").toString(),
        "-H", "Authorization: Bearer " + bearer, server.url() + "/api");
  }

  private Command certs(JoiningServer server, String... words) {
    return keelson(Stream.of(Stream.of("certs"), Stream.of(words),
        Stream.of("--kubeconfig=" + server.pki().resolve("admin.conf"))).flatMap(each -> each).toArray(String[]::new));
  }

  private Command kubectl(Path kubeconfig, String... words) {
    return run(Stream.concat(Stream.of("kubectl", "--kubeconfig=" + kubeconfig, "--cache-dir=" + home.resolve("cache")),
        Stream.of(words)).toArray(String[]::new));
  }

  private Command keelson(String... words) {
    return run(Stream.concat(Stream.of(Program.keelson().toString()), Stream.of(words)).toArray(String[]::new));
  }

  private Command run(String... words) {
    return Command.run(List.of(words), Map.of(), home, "");
  }

  private static void expect(int exit, String text, Command command) {
    assertEquals(exit, command.exit(), command.output());
    assertTrue(command.output().contains(text), command.output());
  }
}
