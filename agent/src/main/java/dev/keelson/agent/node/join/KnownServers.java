package dev.keelson.agent.node.join;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.client.https.LearnedServers;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The API servers that a node has learned from the endpoints of the service {@code kubernetes}, kept in a file for its
 * next start. Thread-safe.
 *
 * <p>The servers that left last are kept until the endpoints change again. When a whole cluster is shut down, the last
 * endpoints that a node sees are less than a majority; together with those, they include a server of every quorum.
 */
public final class KnownServers {
  static final String FILE = "servers.json";

  private static final Logger LOG = LoggerFactory.getLogger(KnownServers.class);
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Limited, because a failover connects to all servers at once. */
  private static final int SERVERS_MAX = 16;

  private final Path file;
  private final List<Path> kubeconfigs;
  private final List<String> unverified;
  private final LearnedServers learned = new LearnedServers();
  private String cluster;
  /** The cluster's ID before a CA rotation, which the kubeconfigs still match if the agent is killed during it. */
  private String former = "";
  private volatile List<String> present = List.of();
  private List<String> departed = List.of();

  private KnownServers(Path file, List<Path> kubeconfigs, List<String> unverified) throws IOException {
    this.file = file;
    this.kubeconfigs = List.copyOf(kubeconfigs);
    this.cluster = clusterId(Kubeconfig.authorities(kubeconfigs.getFirst()));
    this.unverified = List.copyOf(unverified);
  }

  /**
   * Reads what earlier runs have learned with the same CA and the same given addresses. A cluster that was restored
   * elsewhere has the same CA, and must not be mixed with the original.
   *
   * @param unverified further URLs to try in this run
   */
  public static KnownServers open(Path dataDirectory, List<Path> kubeconfigs, List<String> unverified)
      throws IOException {
    var known = new KnownServers(dataDirectory.resolve(FILE), kubeconfigs, unverified);
    try {
      var stored = JSON.readTree(known.file.toFile());
      if (stored.path("cluster").asText().equals(known.cluster)
          || (!known.cluster.isEmpty() && stored.path("former").asText().equals(known.cluster))) {
        known.present = urls(stored.path("present"));
        known.departed = urls(stored.path("departed"));
      }
    } catch (IOException absent) {
      LOG.debug("No servers are known from earlier runs: {}", absent.toString());
    }
    known.publish();
    return known;
  }

  /** Returns a hash of the CAs and given servers; "" without a private CA, since a public one certifies others too. */
  private String clusterId(List<X509Certificate> authorities) throws IOException {
    if (authorities.isEmpty()) {
      return "";
    }
    var text = new StringBuilder(Certificates.pem(authorities));
    for (var kubeconfig : kubeconfigs) {
      text.append(Kubeconfig.read(kubeconfig).server());
    }
    return UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8)).toString();
  }

  private static List<String> urls(JsonNode stored) {
    return stored.valueStream().map(JsonNode::asText).filter(url -> url.matches("https://[\\p{XDigit}.:\\[\\]]+"))
        .toList();
  }

  public LearnedServers learned() {
    return learned;
  }

  /** Returns the URLs of the servers that were endpoints last. */
  public List<String> present() {
    return present;
  }

  /** Learns from the endpoint slices of the service {@code kubernetes}. Without any endpoint, nothing is forgotten. */
  public synchronized void update(Collection<EndpointSlice> slices) {
    var now = slices.stream().filter(slice -> slice.name().equals("kubernetes"))
        .flatMap(KnownServers::endpoints).distinct().sorted().limit(SERVERS_MAX).toList();
    if (cluster.isEmpty() || now.isEmpty() || now.equals(present)) {
      return;
    }
    departed = present.stream().filter(url -> !now.contains(url)).toList();
    present = now;
    publish();
    LOG.info("The cluster's API servers are {}", String.join(", ", now));
    store();
  }

  /** Keeps the servers for a start with these CAs. Call it before they are written to the kubeconfig files. */
  synchronized void prepareForCas(List<X509Certificate> authorities) throws IOException {
    var next = clusterId(authorities);
    if (!next.equals(cluster)) {
      former = cluster;
      cluster = next;
      store();
    }
  }

  private void store() {
    var stored = JSON.createObjectNode().put("cluster", cluster).put("former", former);
    present.forEach(stored.putArray("present")::add);
    departed.forEach(stored.putArray("departed")::add);
    try {
      AtomicFile.writeSecret(file, stored.toPrettyString());
    } catch (IOException failed) {
      LOG.warn("Failed to write {}; the next start will not know these servers: {}", file, failed.toString());
    }
  }

  private static Stream<String> endpoints(EndpointSlice slice) {
    int port = slice.ports().isEmpty() ? 0 : slice.ports().getFirst().port().orElse(0);
    return slice.endpoints().stream().filter(_ -> port > 0)
        .flatMap(endpoint -> endpoint.addresses().stream().limit(1))
        .flatMap(address -> IpSyntax.parse(address).stream()).map(IpSyntax::text)
        .map(address -> "https://" + (IpSyntax.isV6(address) ? "[" + address + "]" : address) + ":" + port);
  }

  private void publish() {
    learned.set(Stream.of(unverified, present, departed).flatMap(List::stream).distinct().toList());
  }
}
