package dev.keelson.api.etcd.grpcproxy;

import dev.keelson.api.etcd.config.ConfigException;
import dev.keelson.api.etcd.config.RemoteSettings;
import dev.keelson.api.etcd.config.TlsSettings;
import dev.keelson.discovery.Discovery;
import dev.keelson.serving.flag.DurationConverter;
import dev.keelson.serving.http.server.HttpServerLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of {@code etcd grpc-proxy}. */
@Command(name = "etcd grpc-proxy start", sortOptions = false, abbreviateSynopsis = true, usageHelpWidth = 110,
    description = "Run a proxy for the v3 API that shares watches between clients and caches serializable reads.")
final class ProxyFlags {
  /** etcd's other flags, each with the reason why it is refused unless it is off. */
  private static final Map<String, String> UNSUPPORTED = Map.of(
      "--experimental-serializable-ordering", "use linearizable reads, or one endpoint",
      "--experimental-leasing-prefix", "linearizable reads always go to a member",
      "--experimental-enable-grpc-logging", "calls are counted at /proxy/metrics",
      "--enable-pprof", "there are no Go profiles");
  private static final Set<String> OFF = Set.of("", "false", "0", "0s");

  @Option(names = "--listen-addr", defaultValue = "127.0.0.1:23790", paramLabel = "<text>",
      description = "Address to listen on. Default: ${DEFAULT-VALUE}")
  String listenAddr = "";
  @Option(names = "--endpoints", split = ",", defaultValue = "127.0.0.1:2379", paramLabel = "<list>",
      description = "Comma-separated client URLs or addresses of the members. Default: ${DEFAULT-VALUE}")
  List<String> endpoints = List.of();
  @Option(names = "--endpoints-auto-sync-interval", defaultValue = "0s", paramLabel = "<duration>",
      description = "Interval at which the members' client URLs replace the endpoints; 0 keeps them."
          + " Default: ${DEFAULT-VALUE}")
  Duration endpointsAutoSyncInterval = Duration.ZERO;
  @Option(names = "--discovery-srv", paramLabel = "<text>",
      description = "DNS domain whose SRV records list the members; overrides --endpoints.")
  String discoverySrv = "";
  @Option(names = "--discovery-srv-name", paramLabel = "<text>", description = "Suffix of the SRV service name.")
  String discoverySrvName = "";
  @Option(names = "--insecure-discovery",
      description = "Also use SRV records without TLS, and do not require certificates for the domain.")
  boolean insecureDiscovery;
  @Option(names = "--namespace", paramLabel = "<text>", description = "Prefix to add to all keys.")
  String namespace = "";
  @Option(names = "--advertise-client-url", defaultValue = "127.0.0.1:23790", paramLabel = "<text>",
      description = "Address of this proxy in member lists; if empty, they list the members. Default: ${DEFAULT-VALUE}")
  String advertiseClientUrl = "";
  @Option(names = "--resolver-prefix", paramLabel = "<text>",
      description = "Key prefix under which proxies register, and which member lists show.")
  String resolverPrefix = "";
  @Option(names = "--resolver-ttl", paramLabel = "<number>",
      description = "Seconds after which the registration of a stopped proxy expires.")
  int resolverTtl;
  @Option(names = "--metrics-addr", paramLabel = "<text>",
      description = "Additional URL that serves only metrics and health checks.")
  String metricsAddr = "";
  @Option(names = "--max-send-bytes", defaultValue = "1572864", paramLabel = "<number>",
      description = "Maximum size of a request. Default: ${DEFAULT-VALUE}")
  int maxSendBytes;
  @Option(names = "--max-recv-bytes", paramLabel = "<number>",
      description = "Maximum size of a response (default and maximum: an eighth of the heap).")
  int maxRecvBytes;
  @Option(names = "--max-concurrent-streams", defaultValue = "4294967295", paramLabel = "<number>",
      description = "Maximum number of concurrent streams per client connection. Default: ${DEFAULT-VALUE}")
  long maxConcurrentStreams;
  @Option(names = "--grpc-keepalive-min-time", defaultValue = "5s", paramLabel = "<duration>",
      description = "Minimum interval between a client's pings. Default: ${DEFAULT-VALUE}")
  Duration grpcKeepaliveMinTime = Duration.ZERO;
  @Option(names = "--grpc-keepalive-interval", defaultValue = "2h", paramLabel = "<duration>",
      description = "Interval between pings to idle clients; 0 sends none. Default: ${DEFAULT-VALUE}")
  Duration grpcKeepaliveInterval = Duration.ZERO;
  @Option(names = "--grpc-keepalive-timeout", defaultValue = "20s", paramLabel = "<duration>",
      description = "Time to wait for a client's response to a ping. Default: ${DEFAULT-VALUE}")
  Duration grpcKeepaliveTimeout = Duration.ZERO;
  @Option(names = "--dial-keepalive-time", defaultValue = "0s", paramLabel = "<duration>",
      description = "Interval between pings to members; 0 sends none. Default: ${DEFAULT-VALUE}")
  Duration dialKeepaliveTime = Duration.ZERO;
  @Option(names = "--dial-keepalive-timeout", defaultValue = "20s", paramLabel = "<duration>",
      description = "Time to wait for a member's response to a ping. Default: ${DEFAULT-VALUE}")
  Duration dialKeepaliveTimeout = Duration.ZERO;
  @Option(names = "--permit-without-stream", description = "Also ping members while no call is open.")
  boolean permitWithoutStream;
  @Option(names = "--cacert", paramLabel = "<text>", description = "CA certificate file for verifying members.")
  String cacert = "";
  @Option(names = "--cert", paramLabel = "<text>",
      description = "Client certificate file for connections to members; it must have no common name.")
  String cert = "";
  @Option(names = "--key", paramLabel = "<text>", description = "Private key file for --cert.")
  String key = "";
  @Option(names = "--insecure-skip-tls-verify", description = "Accept any certificate of a member (for tests only).")
  boolean insecureSkipTlsVerify;
  @Option(names = "--cert-file", paramLabel = "<text>", description = "TLS certificate file of the proxy.")
  String certFile = "";
  @Option(names = "--key-file", paramLabel = "<text>", description = "Private key file for --cert-file.")
  String keyFile = "";
  @Option(names = "--trusted-ca-file", paramLabel = "<text>",
      description = "Require client certificates from the CAs in this file.")
  String trustedCaFile = "";
  @Option(names = "--client-crl-file", paramLabel = "<text>",
      description = "Certificate revocation list for client certificates.")
  String clientCrlFile = "";
  @Option(names = "--auto-tls", description = "Generate a self-signed certificate in --data-dir.")
  boolean autoTls;
  @Option(names = "--self-signed-cert-validity", defaultValue = "1", paramLabel = "<number>",
      description = "Lifetime of that certificate, in years. Default: ${DEFAULT-VALUE}")
  int selfSignedCertValidity;
  @Option(names = "--data-dir", defaultValue = "default.proxy", paramLabel = "<text>",
      description = "Directory for that certificate. Default: ${DEFAULT-VALUE}")
  String dataDir = "";
  @Option(names = "--listen-cipher-suites", paramLabel = "<text>",
      description = "Comma-separated TLS 1.2 cipher suites for clients.")
  String listenCipherSuites = "";
  @Option(names = "--tls-min-version", defaultValue = "TLS1.2", paramLabel = "<text>",
      description = "Minimum TLS version for clients: TLS1.2 or TLS1.3. Default: ${DEFAULT-VALUE}")
  String tlsMinVersion = "";
  @Option(names = "--tls-max-version", paramLabel = "<text>", description = "Maximum TLS version for clients.")
  String tlsMaxVersion = "";
  @Option(names = "--debug", description = "Log at level debug.")
  boolean debug;
  @Parameters(hidden = true)
  List<String> words = new ArrayList<>();

  static String help() {
    return parser(new ProxyFlags()).getUsageMessage(CommandLine.Help.Ansi.OFF);
  }

  static ProxyFlags parse(List<String> arguments) throws ConfigException {
    var flags = new ProxyFlags();
    try {
      parser(flags).parseArgs(supported(arguments).toArray(String[]::new));
    } catch (CommandLine.ParameterException wrong) {
      throw new ConfigException(wrong.getMessage() + "; see 'etcd grpc-proxy --help'");
    }
    flags.check();
    return flags;
  }

  private static CommandLine parser(ProxyFlags flags) {
    return new CommandLine(flags).setOverwrittenOptionsAllowed(true).setExpandAtFiles(false)
        .registerConverter(Duration.class, new DurationConverter(_ -> true, "expected a duration, such as 20s"));
  }

  private static List<String> supported(List<String> arguments) throws ConfigException {
    var kept = new ArrayList<String>();
    for (String argument : arguments) {
      String[] parts = argument.split("=", 2);
      String remedy = UNSUPPORTED.get(parts[0]);
      if (remedy == null) {
        kept.add(argument);
      } else if (parts.length == 1 || !OFF.contains(parts[1])) {
        throw new ConfigException(parts[0] + " is not supported: " + remedy);
      }
    }
    return kept;
  }

  private void check() throws ConfigException {
    require(words.equals(List.of("start")), "expected the command 'etcd grpc-proxy start', followed by flags");
    require(resolverPrefix.isEmpty() || resolverTtl > 0,
        "invalid resolver-ttl " + resolverTtl + ": --resolver-prefix needs a positive --resolver-ttl");
    require(!resolverPrefix.isEmpty() || resolverTtl == 0, "--resolver-ttl needs --resolver-prefix");
    require(resolverPrefix.isEmpty() || !advertiseClientUrl.isEmpty(),
        "--resolver-prefix needs --advertise-client-url");
    require(cert.isEmpty() == key.isEmpty(), "set both --cert and --key");
    require(maxSendBytes > 0 && maxRecvBytes >= 0, "--max-send-bytes and --max-recv-bytes must be positive");
    require(maxConcurrentStreams > 0 && maxConcurrentStreams <= HttpServerLimits.DEFAULT.concurrentStreamsMax(),
        "--max-concurrent-streams must be from 1 to " + HttpServerLimits.DEFAULT.concurrentStreamsMax());
    require(!endpointsAutoSyncInterval.isNegative(), "--endpoints-auto-sync-interval must not be negative");
    require(dialKeepaliveTimeout.isPositive(), "--dial-keepalive-timeout must be positive");
    require(listenerTls().isGiven() || (trustedCaFile + clientCrlFile + listenCipherSuites).isEmpty(),
        "--trusted-ca-file, --client-crl-file and --listen-cipher-suites need --cert-file or --auto-tls");
    require(!certFile.isEmpty() || (trustedCaFile + clientCrlFile).isEmpty(),
        "--trusted-ca-file and --client-crl-file need --cert-file; --auto-tls verifies no clients");
  }

  private static void require(boolean condition, String otherwise) throws ConfigException {
    if (!condition) {
      throw new ConfigException(otherwise);
    }
  }

  TlsSettings listenerTls() throws ConfigException {
    return TlsSettings.forClients(Map.of("cert-file", certFile, "key-file", keyFile, "trusted-ca-file", trustedCaFile,
        "client-crl-file", clientCrlFile, "auto-tls", Boolean.toString(autoTls),
        "self-signed-cert-validity", Integer.toString(selfSignedCertValidity), "cipher-suites", listenCipherSuites,
        "tls-min-version", tlsMinVersion, "tls-max-version", tlsMaxVersion));
  }

  /** Looks up the SRV records, if a domain is given. */
  RemoteSettings remote() throws ConfigException, IOException {
    List<String> found = discoverySrv.isEmpty() ? List.of() : new Discovery(discoverySrv, discoverySrvName)
        .clientUrls(insecureDiscovery, LoggerFactory.getLogger(ProxyFlags.class)::warn);
    var security = new RemoteSettings.Security(
        cacert, cert, key, insecureSkipTlsVerify, found.isEmpty() || insecureDiscovery ? "" : discoverySrv);
    return new RemoteSettings(
        RemoteSettings.endpoints("endpoints", found.isEmpty() ? endpoints : found, security.isGiven()), security,
        dialKeepaliveTime, dialKeepaliveTimeout, permitWithoutStream);
  }
}
