package dev.keelson.agent.join;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.https.ServerRing;
import dev.keelson.orchestrator.client.join.ClusterDiscovery;
import dev.keelson.orchestrator.client.join.JoinTicket;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.Kubeconfig;
import dev.keelson.orchestrator.pki.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/**
 * The credentials of a node: one kubeconfig for each server of its cluster, in a directory that only its owner can
 * read.
 */
public final class Membership {
  private static final String SUFFIX = ".kubeconfig";

  /** A controller signs a new token a moment after it is created. */
  private static final Duration DISCOVERY_PATIENCE = Duration.ofSeconds(5);

  private final Path directory;
  private final String nodeName;
  private final InstantSource clock;

  public Membership(Path directory, String nodeName, InstantSource clock) {
    this.directory = directory;
    this.nodeName = nodeName;
    this.clock = clock;
  }

  /** What the node knows its cluster's servers by; none before it has joined. */
  public List<Path> kubeconfigs() throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.getFileName().toString().matches("server-\\d+\\" + SUFFIX)).sorted().toList();
    }
  }

  /** Whether the node has valid credentials. */
  public boolean isMember() throws IOException {
    return !kubeconfigs().isEmpty()
        && clock.instant().isBefore(credentials().getFirst().identity().certificate().getNotAfter().toInstant());
  }

  /** Becomes a member of the ticket's cluster. The first server that answers is enough; all are remembered. */
  public void join(JoinTicket ticket) throws IOException, InterruptedException {
    Files.createDirectories(
        directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    var cluster = ClusterDiscovery.verify(ticket, clock, DISCOVERY_PATIENCE);
    keep(ticket.servers(), cluster.authorities(), apply(ticket, cluster.server(), cluster.authorities()));
  }

  private Identity apply(JoinTicket ticket, String server, List<X509Certificate> authorities)
      throws IOException, InterruptedException {
    var introduction = directory.resolve("bootstrap" + SUFFIX);
    WholeFile.writeSecret(introduction, introduction(ticket, server, authorities));
    try (var ring = ServerRing.read(List.of(introduction), "kubelet")) {
      return new CertificateRequester(new RestClient(ring), clock).identity(nodeName);
    } finally {
      Files.deleteIfExists(introduction);
    }
  }

  private void keep(List<String> servers, List<X509Certificate> authorities, Identity identity) throws IOException {
    for (int i = 0; i < servers.size(); i++) {
      WholeFile.writeSecret(directory.resolve("server-" + i + SUFFIX),
          new Kubeconfig(servers.get(i), authorities, "system:node:" + nodeName, identity).yaml());
    }
    // The cluster had more servers earlier: without this, the one that responded would be used forever.
    for (int i = servers.size(); Files.deleteIfExists(directory.resolve("server-" + i + SUFFIX)); i++) { }
  }

  /** When the node must renew its credentials, while the old ones are still valid. */
  Instant renewalDue() throws IOException {
    var certificate = credentials().getFirst().identity().certificate();
    var from = certificate.getNotBefore().toInstant();
    return from.plus(Duration.between(from, certificate.getNotAfter().toInstant()).multipliedBy(4).dividedBy(5));
  }

  /** Gets a certificate for a new key; {@code client} uses the old one. */
  void renew(ApiClient client) throws IOException, InterruptedException {
    var old = credentials();
    keep(old.stream().map(Kubeconfig::server).toList(), old.getFirst().authorities(),
        new CertificateRequester(client, clock).identity(nodeName));
  }

  private List<Kubeconfig> credentials() throws IOException {
    var credentials = new ArrayList<Kubeconfig>();
    for (var file : kubeconfigs()) {
      credentials.add(readKubeconfig(file));
    }
    if (credentials.isEmpty()) {
      throw new IOException("no credentials in " + directory + ": join again with --join=TOKEN@SERVER");
    }
    return credentials;
  }

  private static Kubeconfig readKubeconfig(Path file) throws IOException {
    try {
      return Kubeconfig.read(file).orElseThrow(() -> new IOException(file + " is no kubeconfig"));
    } catch (IOException unreadable) {
      throw new IOException(unreadable.getMessage() + ": remove " + file + ", and join again with --join=TOKEN@SERVER",
          unreadable);
    }
  }

  private static String introduction(JoinTicket ticket, String server, List<X509Certificate> authorities)
      throws IOException {
    var file = JsonNodeFactory.instance.objectNode().put("current-context", "join");
    file.putArray("clusters").addObject().put("name", "join").putObject("cluster").put("server", server)
        .put("certificate-authority-data", Base64.getEncoder().encodeToString(pem(authorities)));
    file.putArray("users").addObject().put("name", "join").putObject("user").put("token", ticket.token().bearer());
    file.putArray("contexts").addObject().put("name", "join").putObject("context").put("cluster", "join")
        .put("user", "join");
    return new YAMLMapper().writeValueAsString(file);
  }

  private static byte[] pem(List<X509Certificate> certificates) {
    return Certificates.pem(certificates).getBytes(StandardCharsets.US_ASCII);
  }
}
