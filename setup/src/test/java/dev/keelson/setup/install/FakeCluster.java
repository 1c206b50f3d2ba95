package dev.keelson.setup.install;

import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import dev.keelson.orchestrator.pki.CertificateSpec;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.KeyFlags;
import dev.keelson.orchestrator.pki.PkiDirectory;
import dev.keelson.orchestrator.pki.ServingNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a cluster knows: its keys, which are real, its tokens and its nodes. */
final class FakeCluster {
  static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

  /** By {@link JoinToken#bearer}, with their expiry. */
  final Map<String, Instant> tokens = new HashMap<>();
  final Map<String, List<String>> nodes = new HashMap<>();
  final Set<String> unclaimed = new HashSet<>();
  Optional<String> nodeOfToken = Optional.empty();

  /** Peer URLs by member id. */
  final Map<String, List<String>> members = new HashMap<>();

  /** What runs on other machines: agents by their addresses, and members by their ids. */
  final Set<String> runningAgents = new HashSet<>();
  final Set<String> runningMembers = new HashSet<>();

  boolean hasMajority = true;
  Optional<String> serverAhead = Optional.empty();
  final Map<String, String> settings = new HashMap<>();
  final List<String> servers = new ArrayList<>(List.of("https://10.0.0.1:6443"));

  private final PkiDirectory pki;
  private final ClusterKeys keys;
  private final Path caFile;

  FakeCluster(Path directory) throws IOException {
    var clock = InstantSource.fixed(START);
    pki = new PkiDirectory(TokenKeyFiles.in(directory), new Issuer(clock, new SecureRandom()), clock);
    keys = pki.ensure(KeyFlags.NONE, ServingNames.ofApiServer("server", List.of()));
    caFile = directory.resolve("ca.crt");
  }

  String uid(String node) {
    return "uid-of-" + node;
  }

  List<X509Certificate> authorities() throws IOException {
    return Certificates.read(caFile);
  }

  void writeKubeconfig(Path file, String user) throws IOException {
    Files.createDirectories(file.resolveSibling("."));
    pki.ensureKubeconfig(
        file, "https://10.0.0.1:6443", keys, CertificateSpec.client(user, List.of(), Duration.ofDays(365)));
  }

  /** Registers a token, and returns it with a server's URL. */
  String ticket(JoinToken token) {
    tokens.put(token.bearer(), token.isForServers() ? Instant.MAX : START.plus(Duration.ofDays(1)));
    return token.text() + "@https://10.0.0.1:6443";
  }
}
