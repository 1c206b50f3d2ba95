package dev.keelson.agent.node.join;

import dev.keelson.base.file.AtomicFile;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.join.DiscoveredCluster;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.Kubeconfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the credentials of a node: one kubeconfig for each address given with {@code --join}, in a directory that only
 * its owner can read. All state is in these files.
 */
public final class Membership {
  private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
  private static final String SUFFIX = ".kubeconfig";

  private final Path directory;
  private final String nodeName;
  private final InstantSource clock;

  public Membership(Path directory, String nodeName, InstantSource clock) {
    this.directory = directory;
    this.nodeName = nodeName;
    this.clock = clock;
  }

  /** Returns the node's kubeconfig files; none before it has joined. */
  public List<Path> kubeconfigs() throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.getFileName().toString().matches("server-\\d+\\" + SUFFIX)).sorted().toList();
    }
  }

  Path directory() {
    return directory;
  }

  /** Returns the URLs that were given with {@code --join}. */
  List<String> givenServers() throws IOException {
    return credentials().stream().map(Kubeconfig::server).toList();
  }

  /** Returns the URLs of all servers that the node knows: the given ones, then those that it has learned. */
  public List<String> servers() throws IOException {
    var given = givenServers();
    var known = KnownServers.open(directory.toAbsolutePath().resolveSibling(""), kubeconfigs(), List.of());
    return Stream.concat(given.stream(), known.learned().urls().stream()).distinct().toList();
  }

  /** Restores damaged kubeconfigs from an intact one. Returns the cause if none has the credentials any more. */
  Optional<String> repair() throws IOException {
    var usable = new ArrayList<Kubeconfig>();
    var damaged = new ArrayList<String>();
    for (var file : kubeconfigs()) {
      try {
        usable.add(readKubeconfig(file));
      } catch (IOException unreadable) {
        damaged.add(file.toString());
      }
    }
    if (damaged.isEmpty()) {
      return Optional.empty();
    }
    if (usable.isEmpty()) {
      return Optional.of("this node's credentials in " + String.join(", ", damaged) + " are empty or damaged");
    }
    LOG.warn("Restoring this node's credentials, which are damaged in {}", String.join(", ", damaged));
    var first = usable.getFirst();
    writeKubeconfigs(usable.stream().map(Kubeconfig::server).toList(), first.authorities(), first.user(),
        first.identity());
    return Optional.empty();
  }

  /** Returns why the node has to join; empty if it has valid credentials. */
  Optional<String> problem() throws IOException {
    if (kubeconfigs().isEmpty()) {
      return Optional.of("this machine is not a node yet");
    }
    var credentials = credentials().getFirst();
    var end = credentials.identity().certificate().getNotAfter().toInstant();
    if (!clock.instant().isBefore(end)) {
      return Optional.of("this node's certificate expired at " + end);
    }
    return credentials.user().equals(user()) ? Optional.empty()
        : Optional.of("this node's certificate is for " + credentials.user() + ", but its name is now " + nodeName);
  }

  private String user() {
    return "system:node:" + nodeName;
  }

  /** Gets a certificate from the cluster, for use at these servers. */
  void join(List<String> servers, DiscoveredCluster cluster) throws IOException, InterruptedException {
    Files.createDirectories(
        directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    try (var transport = cluster.connect()) {
      var identity = new CertificateRequester(new RestClient(transport), clock).requestClientCert(nodeName);
      writeKubeconfigs(servers, cluster.authorities(), identity);
    }
  }

  /** Replaces the given addresses with others of the same cluster. */
  void useServers(List<String> servers) throws IOException {
    var old = credentials().getFirst();
    writeKubeconfigs(servers, old.authorities(), old.identity());
  }

  private void writeKubeconfigs(List<String> servers, List<X509Certificate> authorities, Identity identity)
      throws IOException {
    writeKubeconfigs(servers, authorities, user(), identity);
  }

  private void writeKubeconfigs(List<String> servers, List<X509Certificate> authorities, String user, Identity identity)
      throws IOException {
    for (int i = 0; i < servers.size(); i++) {
      AtomicFile.writeSecret(directory.resolve("server-" + i + SUFFIX),
          new Kubeconfig(servers.get(i), authorities, user, identity).yaml());
    }
    // Delete the files of earlier servers beyond these, which would otherwise be used forever.
    for (int i = servers.size(); Files.deleteIfExists(directory.resolve("server-" + i + SUFFIX)); i++) { }
  }

  /** Whether the certificate is not valid yet: this clock is behind, or the signer's was ahead. */
  boolean isNotYetValid() throws IOException {
    return clock.instant().isBefore(credentials().getFirst().identity().certificate().getNotBefore().toInstant());
  }

  Instant expiry() throws IOException {
    return credentials().getFirst().identity().certificate().getNotAfter().toInstant();
  }

  /** Returns when the node must renew its credentials, while the old ones are still valid. */
  Instant renewalDue() throws IOException {
    return renewalDue(credentials().getFirst().identity().certificate());
  }

  static Instant renewalDue(X509Certificate certificate) {
    var from = certificate.getNotBefore().toInstant();
    return from.plus(Duration.between(from, certificate.getNotAfter().toInstant()).multipliedBy(4).dividedBy(5));
  }

  /** Gets a certificate for a new key; {@code client} uses the old one. */
  void renew(ApiClient client) throws IOException, InterruptedException {
    var old = credentials();
    writeKubeconfigs(old.stream().map(Kubeconfig::server).toList(), old.getFirst().authorities(),
        new CertificateRequester(client, clock).requestClientCert(nodeName));
  }

  /** Trusts these CAs, and gets a certificate from the first. Returns false if there was nothing to do. */
  boolean adopt(List<X509Certificate> authorities, ApiClient client) throws IOException, InterruptedException {
    var old = credentials();
    if (old.stream().allMatch(each -> each.authorities().equals(authorities)
        && isSignedByFirst(authorities, each.identity()))) {
      return false;
    }
    var identity = isSignedByFirst(authorities, old.getFirst().identity())
        ? old.getFirst().identity() : new CertificateRequester(client, clock).requestClientCert(nodeName);
    if (!isSignedByFirst(authorities, identity)) {
      throw new IOException("the cluster's controllers still sign with the old CA: restart \"keelson controllers\"");
    }
    writeKubeconfigs(old.stream().map(Kubeconfig::server).toList(), authorities, identity);
    return true;
  }

  /** Whether the first of these CAs has signed the certificate. */
  static boolean isSignedByFirst(List<X509Certificate> authorities, Identity identity) {
    return Certificates.isSignedBy(identity.certificate(), authorities.getFirst());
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
      return Kubeconfig.read(file).orElseThrow(() -> new IOException(file + " is not a kubeconfig file"));
    } catch (IOException unreadable) {
      throw new IOException(unreadable.getMessage() + ": remove " + file + ", and join again with --join=TOKEN@SERVER",
          unreadable);
    }
  }
}
