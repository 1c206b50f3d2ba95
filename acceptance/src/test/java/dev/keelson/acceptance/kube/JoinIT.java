package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of a cluster whose servers join with a token. One test, because each step needs the cluster before it. */
@Tag("api")
final class JoinIT {
  private static final String NODE_TOKEN = "nodes1.0123456789abcdef";
  private static final String BOOTSTRAP_PART = "server.fedcba9876543210";
  private static final String KEY = "0123456789abcdefghijklmnopqrstuv";
  private static final String TOKEN = BOOTSTRAP_PART + "." + KEY;
  private static final String RANGE = "10.200.0.0/16";

  @TempDir
  private Path home;

  @Test
  void servers_join_with_one_token_whatever_interrupts_them() throws IOException {
    try (var a = new JoiningServer(home, "a"); var b = new JoiningServer(home, "b");
        var c = new JoiningServer(home, "c")) {
      found(a);
      refuseWrongJoins(a, b);
      interruptJoins(a, b, c);
      assertEquals(List.of("a false", "b false", "c false"), members(a));
      assertShared(a, c);
      replaceFirstServer(a, b, c);
      refuseForeignKeys(a, b);
      rotateToken(b, c);
    }
  }

  /** As {@code keelson init} does, the tokens are written before the first start. */
  private void found(JoiningServer a) throws IOException {
    TokenKeyFiles.in(a.pki());
    Files.writeString(a.pki().resolve("server-token"), TOKEN + "\n");
    Files.writeString(a.pki().resolve("initial-node-token"), NODE_TOKEN + "\n");
    a.start("--name=a", "--listen-peer-urls=" + a.peerUrl(), "--initial-advertise-peer-urls=" + a.peerUrl(),
        "--service-cluster-ip-range=" + RANGE, "--tls-san=api.example").awaitReady();
    assertEquals(TOKEN + "@" + a.url(), a.token("--as=server"));
    Await.until("the node token is consumed", JoiningServer.LIMIT, a::log,
        () -> Files.notExists(a.pki().resolve("initial-node-token")));
    assertTrue(get(a, NODE_TOKEN, "/keelson/v1/settings").contains("\"service-cluster-ip-range\":\"" + RANGE + "\""));
  }

  private static void refuseWrongJoins(JoiningServer a, JoiningServer b) {
    b.join(NODE_TOKEN + "." + KEY + "@" + a.url()).assertRefused("is a node token and cannot add a server");
    b.join(BOOTSTRAP_PART + "." + "x".repeat(32) + "@" + a.url()).assertRefused("last part of the server token");
    b.join(TOKEN + "@" + a.url(), "--service-cluster-ip-range=10.96.0.0/12")
        .assertRefused("differs from the cluster's value \"" + RANGE + "\"");
    assertEquals(List.of("a false"), members(a));
    assertFalse(Files.exists(b.pki().resolve("ca.key")));
  }

  private static void interruptJoins(JoiningServer a, JoiningServer b, JoiningServer c) throws IOException {
    var ticket = TOKEN + "@" + a.url();
    // A server that cannot serve stays a learner, and joins again by itself if the cluster has removed it meanwhile.
    try (var _ = occupy(c.apiPort)) {
      c.join(ticket).assertRefused(String.valueOf(c.apiPort));
    }
    assertEquals(List.of("a false", "c true"), members(a));
    remove(a, c);

    try (var _ = occupy(b.peerPort)) {
      b.join(ticket).assertRefused(String.valueOf(b.peerPort));
    }
    assertEquals(List.of(" true", "a false"), members(a));
    b.wipe();

    c.join(ticket);
    b.join(ticket).awaitLog("Joined as learner");
    b.kill();
    b.join(ticket).awaitReady();
    c.awaitReady();
    assertTrue(c.log().contains("joining again"), c::log);
  }

  private void assertShared(JoiningServer a, JoiningServer c) throws IOException {
    for (var file : List.of("ca.crt", "ca.key", "sa.pub", "etcd/ca.crt", "front-proxy-ca.crt", "server-token")) {
      assertEquals(Files.readString(a.pki().resolve(file)), Files.readString(c.pki().resolve(file)), file);
    }
    assertTrue(c.log().contains("--service-cluster-ip-range=" + RANGE), c::log);
    var byName = Command.run(List.of("curl", "-sS", "--noproxy", "*", "--cacert", a.pki().resolve("ca.crt").toString(),
        "--resolve", "api.example:" + c.apiPort + ":127.0.0.1", "https://api.example:" + c.apiPort + "/version"),
        Map.of(), home, "");
    assertTrue(byName.output().contains("gitVersion"), byName.output());
    assertFalse(a.etcdctl("get", "--prefix", "/registry/keelson/").contains(KEY));
    assertFalse(a.log().contains(KEY) || c.log().contains(KEY));
  }

  private static void replaceFirstServer(JoiningServer a, JoiningServer b, JoiningServer c) throws IOException {
    remove(b, a);
    a.assertExit(0, "has been permanently removed from the cluster");
    a.start("--name=a", "--listen-peer-urls=" + a.peerUrl(), "--initial-advertise-peer-urls=" + a.peerUrl())
        .assertRefused("has been permanently removed from the cluster");
    a.wipe();

    b.kill();
    b.start().awaitReady();
    a.join(TOKEN + "@" + b.url(), "--name=c").assertRefused("first run \"keelson remove c\"");
    a.join(TOKEN + "@" + a.url() + "," + b.url()).awaitReady();
    assertEquals(List.of("a false", "b false", "c false"), members(c));
  }

  private static void refuseForeignKeys(JoiningServer a, JoiningServer b) throws IOException {
    a.kill();
    var kubeconfig = Files.readString(a.pki().resolve("admin.conf"));
    Files.delete(a.pki().resolve("ca.crt"));
    Files.delete(a.pki().resolve("ca.key"));
    a.start().assertRefused("this server's keys are not the cluster's");
    assertFalse(Files.exists(a.pki().resolve("ca.key")));

    // Like a member that was added by hand, it now has only the store to compare with.
    Files.delete(a.data().resolve("member/key-fingerprints.json"));
    var recorded = b.etcdctl("get", "/registry/keelson/keys");
    a.start().assertRefused("this server's keys are not the cluster's");
    assertEquals(recorded, b.etcdctl("get", "/registry/keelson/keys"));
    assertEquals(kubeconfig, Files.readString(a.pki().resolve("admin.conf")));
  }

  private void rotateToken(JoiningServer b, JoiningServer c) {
    var token = b.token("--as=server", "--rotate").split("@", -1)[0];
    assertNotEquals(TOKEN, token);
    assertEquals(token + "@" + c.url(), c.token("--as=server"));
    Await.until("the old token is invalid", JoiningServer.LIMIT, c::log,
        () -> get(c, BOOTSTRAP_PART, "/keelson/v1/settings").contains("Unauthorized"));
  }

  private String get(JoiningServer server, String bearer, String path) {
    return Command.run(List.of("curl", "-sS", "--retry", "5", "--cacert", server.pki().resolve("ca.crt").toString(),
        "-H", "Authorization: Bearer " + bearer, server.url() + path), Map.of(), home, "").output();
  }

  private static ServerSocket occupy(int port) throws IOException {
    return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
  }

  private static void remove(JoiningServer at, JoiningServer removed) {
    var line = at.etcdctl("member", "list").lines().filter(member -> member.contains(removed.peerUrl())).findFirst();
    at.etcdctl("member", "remove", line.orElseThrow().split(", ", -1)[0]);
  }

  /** Each member's name, and whether it is a learner. */
  private static List<String> members(JoiningServer at) {
    at.etcdctl("get", "any"); // a linearizable read, so that the list is current
    return at.etcdctl("member", "list").lines().map(line -> line.split(", ", -1))
        .map(fields -> fields[2] + " " + fields[5]).sorted().toList();
  }
}
