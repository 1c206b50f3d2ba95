package dev.keelson.api.etcd.config;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * TLS of the client ports, or of the peer ports. A file name is empty if it was not set.
 *
 * @param prefix the prefix of the flags: empty, or {@code peer-}
 * @param own the server certificate of this member
 * @param asClient the client certificate that it presents to other members
 * @param selfSignedYears the lifetime of a generated certificate; 0 if none is generated
 */
public record TlsSettings(
    String prefix, Pair own, Pair asClient, Clients clients, int selfSignedYears, Dialect dialect) {
  public record Pair(String certificate, String key) {}

  /**
   * Which clients are accepted.
   *
   * @param authorities the file of trusted CAs
   * @param proveThemselves whether a client certificate is required; {@code authorities} implies this
   * @param revoked the certificate revocation list
   * @param commonNames the allowed common names; empty allows all
   * @param hostNames the allowed host names; empty allows all
   */
  public record Clients(
      String authorities, boolean proveThemselves, String revoked, List<String> commonNames, List<String> hostNames) {
    public Clients {
      commonNames = List.copyOf(commonNames);
      hostNames = List.copyOf(hostNames);
    }
  }

  /** The allowed TLS versions, by Java's names, and TLS 1.2 cipher suites (empty for the defaults). */
  public record Dialect(List<String> protocols, List<String> ciphers) {
    public Dialect {
      protocols = List.copyOf(protocols);
      ciphers = List.copyOf(ciphers);
    }
  }

  private static final List<String> VERSIONS = List.of("TLS1.2", "TLS1.3");

  /** Go's names of cipher suites that end in {@code _SHA256} in Java. */
  private static final Set<String> SHORT_NAMES =
      Set.of("TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305", "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305");

  static TlsSettings ofClients(Values values) throws ConfigException {
    Pair own = pair(values, "cert-file", "key-file");
    return read(values, "", "auto-tls", own, own, new Clients(
        values.text("trusted-ca-file"),
        values.bool("client-cert-auth"),
        values.text("client-crl-file"),
        List.of(),
        values.list("client-cert-allowed-hostname")));
  }

  /** Reads the settings of another program's listener, from values keyed by etcd's flag names. */
  public static TlsSettings ofClients(Map<String, String> flags) throws ConfigException {
    return ofClients(new Values(flags, GivenFlags.Source.COMMAND_LINE));
  }

  static TlsSettings ofPeers(Values values) throws ConfigException {
    Pair own = pair(values, "peer-cert-file", "peer-key-file");
    Pair asClient = pair(values, "peer-client-cert-file", "peer-client-key-file");
    return read(values, "peer-", "peer-auto-tls", own, asClient.certificate().isEmpty() ? own : asClient, new Clients(
        values.text("peer-trusted-ca-file"),
        values.bool("peer-client-cert-auth"),
        values.text("peer-crl-file"),
        values.list("peer-cert-allowed-cn"),
        values.list("peer-cert-allowed-hostname")));
  }

  /** Whether there is a certificate, from files or to be generated. */
  public boolean isGiven() {
    return !own.certificate().isEmpty() || selfSignedYears > 0;
  }

  private static TlsSettings read(
      Values values, String prefix, String automatic, Pair own, Pair asClient, Clients clients)
      throws ConfigException {
    boolean makes = values.bool(automatic) && own.certificate().isEmpty();
    int years = (int) values.number("self-signed-cert-validity", 1, 100);
    return new TlsSettings(prefix, own, asClient, clients, makes ? years : 0, dialect(values));
  }

  static Pair pair(Values values, String certificate, String key) throws ConfigException {
    var pair = new Pair(values.text(certificate), values.text(key));
    if (pair.certificate().isEmpty() != pair.key().isEmpty()) {
      throw new ConfigException("KeyFile and CertFile must both be present[key: " + pair.key() + ", cert: "
          + pair.certificate() + "]: set both --" + certificate + " and --" + key);
    }
    return pair;
  }

  private static Dialect dialect(Values values) throws ConfigException {
    int from = VERSIONS.indexOf(values.choice("tls-min-version", VERSIONS));
    int to = values.text("tls-max-version").isEmpty()
        ? VERSIONS.size() - 1
        : VERSIONS.indexOf(values.choice("tls-max-version", VERSIONS));
    if (from > to) {
      throw values.wrong("tls-max-version", "must not be older than --tls-min-version");
    }
    return new Dialect(
        VERSIONS.subList(from, to + 1).stream().map(version -> version.replace("TLS", "TLSv")).toList(),
        values.list("cipher-suites").stream()
            .map(name -> SHORT_NAMES.contains(name) ? name + "_SHA256" : name).toList());
  }
}
