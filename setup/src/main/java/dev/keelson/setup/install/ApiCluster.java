package dev.keelson.setup.install;

import dev.keelson.agent.node.join.KnownServers;
import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.client.https.LearnedServers;
import dev.keelson.orchestrator.client.https.ServerRing;
import dev.keelson.orchestrator.client.join.ClusterDiscovery;
import dev.keelson.orchestrator.client.join.DiscoveredCluster;
import dev.keelson.orchestrator.client.join.JoinTicket;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.client.join.JoinTokens;
import dev.keelson.orchestrator.client.join.RestoreNotice;
import dev.keelson.orchestrator.client.join.ServerJoinClient;
import dev.keelson.orchestrator.client.join.TokenGroups;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.join.ReturningServer;
import dev.keelson.orchestrator.operations.status.ServerView;
import dev.keelson.orchestrator.pod.Taints;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.authentication.v1.SelfSubjectReview;
import dev.keelson.orchestrator.types.core.v1.Endpoints;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeAddress;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.core.v1.ServiceAccount;
import dev.keelson.orchestrator.types.core.v1.Taint;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.setup.status.Installation;
import dev.keelson.setup.status.Servers;
import dev.keelson.setup.status.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** Calls the API as the administrator on a server, and as the node on a node. Only the command's thread uses it. */
final class ApiCluster implements Cluster, AutoCloseable {
  /** Covers a server that is restarting, or has not yet signed a new token. */
  private static final Duration DISCOVERY_TIMEOUT = Duration.ofSeconds(8);
  private static final int CONNECT_TIMEOUT_MILLIS = 3_000;
  private static final int HANDSHAKE_TIMEOUT_MILLIS = 10_000;
  private static final List<String> UNREADY_TAINTS = List.of(Taints.NOT_READY, Taints.UNREACHABLE);

  private @Nullable ServerRing connection;
  /** The kubeconfig texts that {@link #connection} was opened with. The programs may rewrite them during a wait. */
  private String credentials = "";

  @Override
  public Verified verify(JoinTicket ticket) throws InterruptedException {
    var found = ClusterDiscovery.verify(ticket, SystemTime.CLOCK, DISCOVERY_TIMEOUT);
    if (ticket.token().isForServers()) {
      new ServerJoinClient(found, new SecureRandom()).checkKey();
    }
    return new Verified(ticket.token(), found.server(), found.authorities(), found.settings());
  }

  @Override
  public Optional<KnownNode> node(Verified cluster, String name) {
    try (var transport = discovered(cluster).connect()) {
      return new RestClient(transport).find(Node.TYPE, ObjectKey.of(name))
          .map(node -> new KnownNode(node.uid(), node.status().addresses().stream()
              .filter(address -> address.type().equals("InternalIP")).map(NodeAddress::address).toList(),
              RestoreNotice.isUnclaimed(node)));
    } catch (Refusal refused) {
      if (refused.reason() == Reason.FORBIDDEN) {
        return Optional.empty(); // a token from an earlier release
      }
      throw refused;
    }
  }

  @Override
  public Optional<String> nodeOfToken(Verified cluster) {
    try (var transport = discovered(cluster).connect()) {
      return TokenGroups.node(new RestClient(transport).create(SelfSubjectReview.TYPE, "", SelfSubjectReview.empty())
          .status().userInfo().groups());
    }
  }

  private static DiscoveredCluster discovered(Verified cluster) {
    return new DiscoveredCluster(cluster.token(), cluster.server(), cluster.authorities());
  }

  @Override
  public boolean lacksMember(Verified cluster, String id) {
    try {
      return !new ReturningServer(id, List.of()).send(discovered(cluster));
    } catch (Refusal | Unreachable _) {
      return false; // a server of an earlier release, or one without a majority
    }
  }

  @Override
  public void updatePeerUrls(Verified cluster, String id, List<String> peerUrls) {
    try {
      var _ = new ReturningServer(id, peerUrls).send(discovered(cluster));
    } catch (Refusal | Unreachable failed) {
      throw new UserError(cluster.server() + " cannot record this server's address (" + failed.getMessage()
          + "): check the cluster with \"keelson status\" there, and run the command again", failed);
    }
  }

  @Override
  public Optional<Integer> sizeIfQuorate(MachineFiles files) throws IOException, InterruptedException {
    if (!Files.exists(files.adminKubeconfig())) {
      return Optional.empty();
    }
    try (var servers = allServers(files)) {
      return servers.queryStatus(ServerView::hasQuorum).view().filter(ServerView::hasQuorum)
          .map(view -> view.members().size());
    }
  }

  @Override
  public Optional<String> serverAhead(MachineFiles files) throws IOException, InterruptedException {
    if (!Files.exists(files.adminKubeconfig())) {
      return Optional.empty();
    }
    var id = files.memberId().orElse("");
    try (var servers = allServers(files)) {
      return servers.queryStatus(view -> view.serverAheadOf(id).isPresent()).view()
          .flatMap(view -> view.serverAheadOf(id));
    }
  }

  @Override
  public boolean servesAsNode(MachineFiles files, Identity node, int port) throws IOException {
    if (files.nodeCredentials().isEmpty()) {
      return false;
    }
    var tls = Kubeconfig.read(files.nodeKubeconfigs().getFirst()).tls();
    try (var socket = (SSLSocket) tls.getSocketFactory().createSocket()) {
      socket.setSoTimeout(HANDSHAKE_TIMEOUT_MILLIS);
      socket.connect(new InetSocketAddress(node.address(), port), CONNECT_TIMEOUT_MILLIS);
      socket.startHandshake();
      return List.of(socket.getSession().getPeerPrincipal().getName().split(",", -1))
          .contains("CN=system:node:" + node.name());
    } catch (IOException absentOrForeign) {
      return false;
    }
  }

  @Override
  public boolean runsMemberElsewhere(MachineFiles files, List<String> own) throws IOException, InterruptedException {
    var id = files.memberId();
    if (id.isEmpty() || !Files.exists(files.adminKubeconfig())) {
      return false;
    }
    // This machine's server may still run from before the change of its address.
    Predicate<ServerView> isRemote = view -> IpSyntax.parse(URI.create(view.url()).getHost().replaceAll("[\\[\\]]", ""))
        .filter(address -> !address.isLoopbackAddress() && !own.contains(IpSyntax.text(address))).isPresent();
    try (var servers = allServers(files)) {
      return servers.queryStatus(isRemote).view().filter(isRemote).stream().flatMap(view -> view.members().stream())
          .anyMatch(member -> member.id().equals(id.get()) && member.responds());
    } catch (IOException | UserError unusable) {
      return false; // The credentials are damaged or outdated, and a rejoin replaces them.
    }
  }

  private static Servers allServers(MachineFiles files) throws IOException {
    return new Target.Server(new Installation(files.serverData(), files.pki(), Optional.empty(),
        files.adminKubeconfig(), files.agentData())).open(Servers.LONG_TIMEOUT);
  }

  @Override
  public Optional<String> witnessPending(MachineFiles files) {
    if (!Files.exists(files.adminKubeconfig())) {
      return Optional.of("it has not caught up with the servers yet");
    }
    var id = files.memberId().orElse("");
    try (var servers = allServers(files)) {
      var response = servers.queryStatus(ServerView::hasQuorum);
      if (response.view().isEmpty()) {
        return Optional.of(String.join("; ", response.failures()));
      }
      return response.view().get().members().stream().anyMatch(member -> member.id().equals(id) && member.hasStarted())
          ? Optional.empty() : Optional.of("the servers do not reach it as a voting member yet");
    } catch (IOException | UserError failed) {
      return Optional.of(Causes.of(failed));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return Optional.of("interrupted");
    }
  }

  @Override
  public List<String> servers(Verified cluster) {
    try (var transport = discovered(cluster).connect()) {
      return new RestClient(transport).get(Endpoints.TYPE, new ObjectKey("default", "kubernetes"))
          .subsets().stream().flatMap(subset -> subset.addresses().stream().map(address -> Identity.url(
              address.ip(), subset.ports().isEmpty() ? "" : String.valueOf(subset.ports().getFirst().port()))))
          .toList();
    } catch (Refusal | Unreachable _) {
      return List.of(); // a cluster from an earlier release, or one that has just started
    }
  }

  @Override
  public Optional<String> serverPending(MachineFiles files) {
    return pending(files, transport -> {
      int status = transport.send(new Transport.Request("GET", "/readyz", "", new byte[0])).status();
      return status == 200 ? Optional.empty() : Optional.of("/readyz returns status " + status);
    });
  }

  @Override
  public Optional<String> tokenPending(MachineFiles files, JoinToken token) {
    return pending(files, transport -> JoinTokens.isRegistered(new RestClient(transport), token.id())
        ? Optional.empty() : Optional.of("the join token is not registered yet"));
  }

  @Override
  public Optional<String> nodePending(MachineFiles files, String name, Instant since) {
    return pending(files, transport -> new RestClient(transport).find(Node.TYPE, ObjectKey.of(name))
        .map(node -> unready(node, since)).orElse(Optional.of("the node is not registered yet")));
  }

  /** The agent writes the heartbeat's time with this machine's clock, so it can be compared with {@code since}. */
  static Optional<String> unready(Node node, Instant since) {
    var ready = node.status().condition("Ready");
    if (ready.isEmpty()
        || ready.get().lastHeartbeatTime().orElse(Instant.EPOCH).isBefore(since.truncatedTo(ChronoUnit.SECONDS))) {
      return Optional.of("the agent has not reported since its start");
    }
    if (ClusterNetwork.awaitsPlugin(node)) {
      return Optional.of(Readiness.NO_POD_NETWORK);
    }
    if (!ready.get().isTrue()) {
      return Optional.of(ready.get().hasMessage() ? ready.get().message() : "the node is not Ready");
    }
    return node.spec().taints().stream().map(Taint::key)
        .filter(UNREADY_TAINTS::contains).findFirst().map(taint -> "the node still has the taint " + taint);
  }

  @Override
  public Optional<String> podsPending(MachineFiles files) {
    return pending(files, transport ->
        new RestClient(transport).find(ServiceAccount.TYPE, new ObjectKey("default", "default")).isPresent()
            ? Optional.empty() : Optional.of("the default service account does not exist yet"));
  }

  private Optional<String> pending(MachineFiles files, Function<Transport, Optional<String>> query) {
    try {
      return kubeconfigs(files).isEmpty()
          ? Optional.of(files.isServer() ? "it does not serve the API yet" : "the node has no certificate yet")
          : query.apply(connect(files));
    } catch (IOException | Unreachable failed) {
      return Optional.of(Causes.of(failed));
    } catch (Refusal refused) {
      return Optional.of(refused.text());
    }
  }

  @Override
  public Optional<Instant> expiry(MachineFiles files, JoinToken token) throws IOException {
    return new RestClient(connect(files))
        .find(Secret.TYPE, new ObjectKey("kube-system", "bootstrap-token-" + token.id()))
        .map(secret -> new String(secret.data().getOrZero("expiration"), StandardCharsets.UTF_8))
        .filter(text -> !text.isEmpty()).map(Instant::parse);
  }

  @Override
  public JoinToken createNodeToken(MachineFiles files, String server) throws IOException {
    var token = JoinToken.forNodes(new SecureRandom());
    new JoinTokens(new RestClient(connect(files)), server, files.serverAuthorities(), SystemTime.CLOCK)
        .register(token, JoinInstructions.NODE_TOKEN_LIFETIME);
    return token;
  }

  private static List<Path> kubeconfigs(MachineFiles files) throws IOException {
    return files.isServer() ? Stream.of(files.adminKubeconfig()).filter(Files::exists).toList()
        : files.nodeKubeconfigs();
  }

  private Transport connect(MachineFiles files) throws IOException {
    var kubeconfigs = files.isServer() ? List.of(files.adminKubeconfig()) : files.nodeKubeconfigs();
    var current = new StringBuilder();
    for (var file : kubeconfigs) {
      current.append(Files.readString(file));
    }
    var open = connection;
    if (open == null || !credentials.contentEquals(current)) {
      close();
      // The server that a node has joined through may be gone.
      var learned = files.isServer() ? new LearnedServers()
          : KnownServers.open(files.agentData(), kubeconfigs, List.of()).learned();
      open = ServerRing.read(kubeconfigs, learned, "keelson");
      connection = open;
      credentials = current.toString();
    }
    return open;
  }

  @Override
  public void close() {
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }
}
