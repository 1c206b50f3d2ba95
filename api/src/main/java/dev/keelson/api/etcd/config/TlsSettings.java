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
    String prefix, CertAndKey own, CertAndKey asClient, Clients clients, int selfSignedYears, Protocols dialect) {
  public record CertAndKey(String certificate, String key) {}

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
  public record Protocols(List<String> protocols, List<String> ciphers) {
    public Protocols {
      protocols = List.copyOf(protocols);
      ciphers = List.copyOf(ciphers);
    }
  }

  private static final List<String> VERSIONS = List.of("TLS1.2", "TLS1.3");

  /** Go's names of cipher suites that end in {@code _SHA256} in Java. */
  private static final Set<String> SHORT_NAMES =
      Set.of("TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305", "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305");

  static TlsSettings forClients(FlagValues values) throws ConfigException {
    CertAndKey own = pair(values, "cert-file", "key-file");
    return read(values, "", "auto-tls", own, own, new Clients(
        values.text("trusted-ca-file"),
        values.bool("client-cert-auth"),
        values.text("client-crl-file"),
        List.of(),
        values.list("client-cert-allowed-hostname")));
  }

  /** Reads the settings of another program's listener, from values keyed by etcd's flag names. */
  public static TlsSettings forClients(Map<String, String> flags) throws ConfigException {
    return forClients(new FlagValues(flags, GivenFlags.Source.COMMAND_LINE));
  }

  static TlsSettings forPeers(FlagValues values) throws ConfigException {
    CertAndKey own = pair(values, "peer-cert-file", "peer-key-file");
    CertAndKey asClient = pair(values, "peer-client-cert-file", "peer-client-key-file");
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
      FlagValues values, String prefix, String autoTlsFlag, CertAndKey own, CertAndKey asClient, Clients clients)
      throws ConfigException {
    boolean generates = values.bool(autoTlsFlag) && own.certificate().isEmpty();
    int years = (int) values.number("self-signed-cert-validity", 1, 100);
    return new TlsSettings(prefix, own, asClient, clients, generates ? years : 0, dialect(values));
  }

  static CertAndKey pair(FlagValues values, String certificate, String key) throws ConfigException {
    var pair = new CertAndKey(values.text(certificate), values.text(key));
    if (pair.certificate().isEmpty() != pair.key().isEmpty()) {
      throw new ConfigException("KeyFile and CertFile must both be present[key: " + pair.key() + ", cert: "
          + pair.certificate() + "]: set both --" + certificate + " and --" + key);
    }
    return pair;
  }

  private static Protocols dialect(FlagValues values) throws ConfigException {
    int from = VERSIONS.indexOf(values.choice("tls-min-version", VERSIONS));
    int to = values.text("tls-max-version").isEmpty()
        ? VERSIONS.size() - 1
        : VERSIONS.indexOf(values.choice("tls-max-version", VERSIONS));
    if (from > to) {
      throw values.invalidValue("tls-max-version", "must not be older than --tls-min-version");
    }
    return new Protocols(
        VERSIONS.subList(from, to + 1).stream().map(version -> version.replace("TLS", "TLSv")).toList(),
        values.list("cipher-suites").stream()
            .map(name -> SHORT_NAMES.contains(name) ? name + "_SHA256" : name).toList());
  }
}
