package dev.keelson.api.etcd.config;

import static dev.keelson.api.etcd.config.Flag.Area.AUTH;
import static dev.keelson.api.etcd.config.Flag.Area.CLUSTERING;
import static dev.keelson.api.etcd.config.Flag.Area.FEATURES;
import static dev.keelson.api.etcd.config.Flag.Area.GENERAL;
import static dev.keelson.api.etcd.config.Flag.Area.LOGGING;
import static dev.keelson.api.etcd.config.Flag.Area.MEMBER;
import static dev.keelson.api.etcd.config.Flag.Area.MONITORING;
import static dev.keelson.api.etcd.config.Flag.Area.SECURITY;
import static dev.keelson.api.etcd.config.Flag.Area.UNSAFE;
import static dev.keelson.api.etcd.config.Flag.Kind.BOOL;
import static dev.keelson.api.etcd.config.Flag.Kind.DURATION;
import static dev.keelson.api.etcd.config.Flag.Kind.LIST;
import static dev.keelson.api.etcd.config.Flag.Kind.NUMBER;
import static dev.keelson.api.etcd.config.Flag.Kind.TEXT;
import static dev.keelson.api.etcd.config.Flag.Support.HERE;
import static dev.keelson.api.etcd.config.Flag.Support.NONE;
import static dev.keelson.api.etcd.config.Flag.Support.NOT_BUILT;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Every flag that etcd 3.4 to 3.7 has, with its default and what it does here. To add a flag, add a row. */
final class Flags {
  /** The prefix that etcd's flags have while they are experimental. Both spellings are accepted. */
  private static final String EXPERIMENTAL = "experimental-";

  static final List<Flag> ALL = List.of(
      new Flag("name", TEXT, "default", MEMBER, HERE, "Name of this member, as used in --initial-cluster."),
      new Flag("data-dir", TEXT, "", MEMBER, HERE, "Directory that stores this member's data. Default: <name>.etcd"),
      new Flag("wal-dir", TEXT, "", MEMBER, HERE,
          "Separate directory for the Raft log. Default: inside the data directory"),
      new Flag("snapshot-count", NUMBER, "10000", MEMBER, HERE, "Number of Raft log entries between snapshots."),
      new Flag("heartbeat-interval", NUMBER, "100", MEMBER, HERE,
          "In milliseconds; at most a fifth of --election-timeout. It has no other effect: the leader sends "
              + "heartbeats twice per election timeout."),
      new Flag("election-timeout", NUMBER, "1000", MEMBER, HERE,
          "Time without a heartbeat after which a follower starts an election, in milliseconds."),
      new Flag("listen-peer-urls", LIST, "http://localhost:2380", MEMBER, HERE,
          "URLs on which to accept connections from other members."),
      new Flag("listen-client-urls", LIST, "http://localhost:2379", MEMBER, HERE,
          "URLs on which to accept client connections."),
      new Flag("quota-backend-bytes", NUMBER, "0", MEMBER, HERE,
          "Database size in bytes above which the NOSPACE alarm is raised (0: 2 GiB, negative: no limit)."),
      new Flag("max-txn-ops", NUMBER, "128", MEMBER, HERE, "Maximum number of operations per transaction."),
      new Flag("max-request-bytes", NUMBER, "1572864", MEMBER, HERE, "Maximum size of a client request, in bytes."),
      new Flag("max-concurrent-streams", NUMBER, "4294967295", MEMBER, HERE,
          "Maximum number of concurrent streams per client connection."),
      new Flag("grpc-keepalive-min-time", DURATION, "5s", MEMBER, HERE,
          "Minimum interval between a client's pings; clients that ping more often are disconnected."),
      new Flag("grpc-keepalive-interval", DURATION, "2h", MEMBER, HERE, "Interval between pings to idle clients."),
      new Flag("grpc-keepalive-timeout", DURATION, "20s", MEMBER, HERE,
          "Time to wait for the response to a ping before closing the connection."),
      new Flag("listen-client-http-urls", LIST, "", MEMBER, HERE,
          "Additional URLs on which to accept client connections. All client URLs serve both gRPC and HTTP."),
      new Flag("initial-election-tick-advance", BOOL, "true", MEMBER, NONE,
          "Shorten the first election timeout after startup."),
      new Flag("max-snapshots", NUMBER, "5", MEMBER, NONE, "Number of snapshot files to keep."),
      new Flag("max-wals", NUMBER, "5", MEMBER, NONE, "Number of WAL files to keep."),
      new Flag("memory-mlock", BOOL, "false", MEMBER, NONE, "Lock the process in memory to prevent swapping."),
      new Flag("backend-batch-interval", DURATION, "0s", MEMBER, NONE, "Maximum time between bbolt commits."),
      new Flag("backend-batch-limit", NUMBER, "0", MEMBER, NONE, "Maximum number of operations per bbolt commit."),
      new Flag("backend-bbolt-freelist-type", TEXT, "map", MEMBER, NONE, "Freelist type of bbolt."),
      new Flag("socket-reuse-port", BOOL, "false", MEMBER, NONE, "Set SO_REUSEPORT on listeners."),
      new Flag("socket-reuse-address", BOOL, "false", MEMBER, NONE, "Set SO_REUSEADDR on listeners."),
      new Flag("enable-grpc-gateway", BOOL, "true", MEMBER, HERE, "Serve the v3 API as JSON under /v3/."),
      new Flag("console", BOOL, "false", MEMBER, HERE, "Serve the web console at /ui on the client URLs."),
      new Flag("raft-read-timeout", DURATION, "5s", MEMBER, NONE, "Read timeout for peer connections."),
      new Flag("raft-write-timeout", DURATION, "5s", MEMBER, NONE, "Write timeout for peer connections."),
      new Flag("feature-gates", TEXT, "", MEMBER, HERE,
          "Feature gates, as comma-separated NAME=true or NAME=false. LeaseCheckpoint, InitialCorruptCheck and"
          + " CompactHashCheck have an effect (AllAlpha includes them). FastLeaseKeepAlive is always on."),

      new Flag("initial-advertise-peer-urls", LIST, "http://localhost:2380", CLUSTERING, HERE,
          "URLs at which other members reach this member."),
      new Flag("initial-cluster", TEXT, "", CLUSTERING, HERE,
          "All members of the cluster, as comma-separated NAME=PEER-URL. Default: only this member"),
      new Flag("initial-cluster-state", TEXT, "new", CLUSTERING, HERE,
          "'new' to create a cluster, 'existing' to join one."),
      new Flag("initial-cluster-token", TEXT, "etcd-cluster", CLUSTERING, HERE,
          "Token that distinguishes a new cluster from others with the same peer URLs. Must be the same on all"
          + " members."),
      new Flag("advertise-client-urls", LIST, "http://localhost:2379", CLUSTERING, HERE,
          "URLs at which clients reach this member."),
      new Flag("auto-compaction-mode", TEXT, "periodic", CLUSTERING, HERE,
          "Unit of --auto-compaction-retention: 'periodic' for a duration, 'revision' for a number of revisions."),
      new Flag("auto-compaction-retention", TEXT, "0", CLUSTERING, HERE,
          "History that automatic compaction keeps: a duration (a bare number means hours) or a number of revisions. 0"
          + " disables automatic compaction."),
      new Flag("strict-reconfig-check", BOOL, "true", CLUSTERING, HERE,
          "Reject membership changes that would lose the quorum."),
      new Flag("pre-vote", BOOL, "true", CLUSTERING, NONE,
          "Run Raft's pre-vote phase before an election. Always enabled."),
      new Flag("enable-v2", BOOL, "true", CLUSTERING, HERE, "Serve the v2 API (etcd 3.4 disables it by default)."),
      new Flag("v2-deprecation", TEXT, "not-yet", CLUSTERING, NONE, "Deprecation stage of the v2 store."),
      new Flag("discovery", TEXT, "", CLUSTERING, HERE,
          "URL of a v2 discovery service (a directory in another etcd) through which new members find each other."),
      new Flag("discovery-fallback", TEXT, "exit", CLUSTERING, NONE,
          "Action when the discovered cluster is already full. The member always exits."),
      new Flag("discovery-proxy", TEXT, "", CLUSTERING, HERE,
          "URL of an HTTP proxy for requests to the --discovery URL."),
      new Flag("discovery-srv", TEXT, "", CLUSTERING, HERE,
          "DNS domain whose SRV records list the members; replaces --initial-cluster."),
      new Flag("discovery-srv-name", TEXT, "", CLUSTERING, HERE,
          "Suffix of the SRV service name: _etcd-server-<text>._tcp."),
      new Flag("discovery-token", TEXT, "", CLUSTERING, HERE,
          "Name under which new members register at --discovery-endpoints; replaces --initial-cluster."),
      new Flag("discovery-endpoints", LIST, "", CLUSTERING, HERE,
          "Client URLs of another cluster, through whose v3 API new members find each other."),
      new Flag("discovery-dial-timeout", DURATION, "2s", CLUSTERING, HERE, "Connection timeout for v3 discovery."),
      new Flag("discovery-request-timeout", DURATION, "5s", CLUSTERING, HERE, "Request timeout for v3 discovery."),
      new Flag("discovery-keepalive-time", DURATION, "2s", CLUSTERING, HERE, "Keepalive interval for v3 discovery."),
      new Flag("discovery-keepalive-timeout", DURATION, "6s", CLUSTERING, HERE, "Keepalive timeout for v3 discovery."),
      new Flag("discovery-insecure-transport", BOOL, "true", CLUSTERING, HERE,
          "Connect to the v3 discovery service without TLS."),
      new Flag("discovery-insecure-skip-tls-verify", BOOL, "false", CLUSTERING, HERE,
          "Do not verify the certificate of the v3 discovery service."),
      new Flag("discovery-cert", TEXT, "", CLUSTERING, HERE, "Client certificate file for v3 discovery."),
      new Flag("discovery-key", TEXT, "", CLUSTERING, HERE, "Private key file for --discovery-cert."),
      new Flag("discovery-cacert", TEXT, "", CLUSTERING, HERE, "CA certificate file for v3 discovery."),
      new Flag("discovery-user", TEXT, "", CLUSTERING, HERE, "User for v3 discovery, as USER or USER:PASSWORD."),
      new Flag("discovery-password", TEXT, "", CLUSTERING, HERE, "Password for v3 discovery."),

      new Flag("cert-file", TEXT, "", SECURITY, HERE, "TLS certificate file for the client URLs."),
      new Flag("key-file", TEXT, "", SECURITY, HERE, "Private key file for --cert-file."),
      new Flag("client-cert-auth", BOOL, "false", SECURITY, HERE,
          "Require clients to present a certificate signed by a CA in --trusted-ca-file."),
      new Flag("client-cert-file", TEXT, "", SECURITY, NONE,
          "Certificate file for the server's connections to its own client URLs."),
      new Flag("client-key-file", TEXT, "", SECURITY, NONE, "Private key file for --client-cert-file."),
      new Flag("client-crl-file", TEXT, "", SECURITY, HERE,
          "Certificate revocation list (CRL) file for client certificates."),
      new Flag("client-cert-allowed-hostname", TEXT, "", SECURITY, HERE,
          "Accept only client certificates that are valid for this host name."),
      new Flag("trusted-ca-file", TEXT, "", SECURITY, HERE, "CA certificate file for verifying client certificates."),
      new Flag("auto-tls", BOOL, "false", SECURITY, HERE, "Generate a self-signed certificate for the client URLs."),
      new Flag("peer-cert-file", TEXT, "", SECURITY, HERE, "TLS certificate file for the peer URLs."),
      new Flag("peer-key-file", TEXT, "", SECURITY, HERE, "Private key file for --peer-cert-file."),
      new Flag("peer-client-cert-auth", BOOL, "false", SECURITY, HERE,
          "Require peers to present a certificate signed by a CA in --peer-trusted-ca-file."),
      new Flag("peer-client-cert-file", TEXT, "", SECURITY, HERE,
          "Certificate file for outgoing connections to peers. Default: --peer-cert-file"),
      new Flag("peer-client-key-file", TEXT, "", SECURITY, HERE, "Private key file for --peer-client-cert-file."),
      new Flag("peer-trusted-ca-file", TEXT, "", SECURITY, HERE,
          "CA certificate file for verifying peer certificates."),
      new Flag("peer-cert-allowed-cn", LIST, "", SECURITY, HERE,
          "Accept only peer certificates with one of these common names."),
      new Flag("peer-cert-allowed-hostname", LIST, "", SECURITY, HERE,
          "Accept only peer certificates that are valid for one of these host names."),
      new Flag("peer-auto-tls", BOOL, "false", SECURITY, HERE, "Generate a self-signed certificate for the peer URLs."),
      new Flag("peer-crl-file", TEXT, "", SECURITY, HERE,
          "Certificate revocation list (CRL) file for peer certificates."),
      new Flag("peer-skip-client-san-verification", BOOL, "false", SECURITY, NONE,
          "Do not compare a peer's source address with its certificate. It is never compared."),
      new Flag("self-signed-cert-validity", NUMBER, "1", SECURITY, HERE,
          "Lifetime of the certificates that --auto-tls and --peer-auto-tls generate, in years."),
      new Flag("cipher-suites", LIST, "", SECURITY, HERE, "Allowed TLS 1.2 cipher suites."),
      new Flag("tls-min-version", TEXT, "TLS1.2", SECURITY, HERE, "Minimum TLS version: TLS1.2 or TLS1.3."),
      new Flag("tls-max-version", TEXT, "", SECURITY, HERE, "Maximum TLS version: TLS1.2 or TLS1.3. Default: TLS1.3"),
      new Flag("cors", LIST, "*", SECURITY, HERE, "Origins that may send cross-origin (CORS) requests."),
      new Flag("host-whitelist", LIST, "*", SECURITY, HERE,
          "Host names accepted in the Host header of HTTP requests without TLS."),

      new Flag("auth-token", TEXT, "simple", AUTH, HERE,
          "Type of authentication token: 'simple', or 'jwt,pub-key=FILE,priv-key=FILE,sign-method=RS256,ttl=5m'."),
      new Flag("bcrypt-cost", NUMBER, "10", AUTH, HERE,
          "Cost factor for password hashes, from 4 to 31. Each increment doubles the hashing time."),
      new Flag("auth-token-ttl", NUMBER, "300", AUTH, HERE,
          "Time after which an unused simple token expires, in seconds."),

      new Flag("enable-pprof", BOOL, "false", MONITORING, NONE, "Serve Go profiling data."),
      new Flag("metrics", TEXT, "basic", MONITORING, HERE,
          "Level of detail of metrics: 'basic', or 'extensive' to add latency histograms per gRPC method."),
      new Flag("listen-metrics-urls", LIST, "", MONITORING, HERE,
          "Additional URLs that serve only metrics and health checks."),
      new Flag("enable-distributed-tracing", BOOL, "false", MONITORING, NONE, "Export OpenTelemetry traces."),
      new Flag("distributed-tracing-address", TEXT, "localhost:4317", MONITORING, NONE,
          "Address of the trace collector."),
      new Flag("distributed-tracing-service-name", TEXT, "etcd", MONITORING, NONE, "Service name in traces."),
      new Flag("distributed-tracing-instance-id", TEXT, "", MONITORING, NONE, "Instance ID in traces."),
      new Flag("distributed-tracing-sampling-rate", NUMBER, "0", MONITORING, NONE,
          "Number of spans to sample per million."),

      new Flag("logger", TEXT, "zap", LOGGING, HERE, "Logger type: 'zap' (structured logging)."),
      new Flag("log-outputs", LIST, "default", LOGGING, HERE,
          "Log destinations: 'stdout', 'stderr' (same as 'default') or file paths."),
      new Flag("log-level", TEXT, "info", LOGGING, HERE,
          "Minimum level to log: debug, info, warn, error, panic or fatal."),
      new Flag("log-format", TEXT, "json", LOGGING, HERE, "Format of log lines: 'json' or 'console'."),
      new Flag("enable-log-rotation", BOOL, "false", LOGGING, NONE, "Rotate log files."),
      new Flag("log-rotation-config-json", TEXT, "", LOGGING, NONE, "Log rotation settings, as JSON."),
      new Flag("debug", BOOL, "false", LOGGING, NONE, "Deprecated; use --log-level=debug."),
      new Flag("log-package-levels", TEXT, "", LOGGING, NONE, "Log levels of individual packages."),
      new Flag("warning-apply-duration", DURATION, "100ms", LOGGING, NONE,
          "Log a warning when applying a request takes longer than this."),
      new Flag("warning-unary-request-duration", DURATION, "300ms", LOGGING, NONE,
          "Log a warning when a unary request takes longer than this."),

      new Flag("watch-progress-notify-interval", DURATION, "10m", FEATURES, HERE,
          "Interval between progress notifications on an idle watch."),
      new Flag("enable-lease-checkpoint", BOOL, "false", FEATURES, HERE,
          "Preserve the remaining TTL of leases when the leader changes."),
      new Flag("enable-lease-checkpoint-persist", BOOL, "false", FEATURES, NONE,
          "Write lease checkpoints to disk. Always enabled with --enable-lease-checkpoint."),
      new Flag("initial-corrupt-check", BOOL, "false", FEATURES, HERE,
          "Compare data hashes with other members before serving clients, and exit if they differ."),
      new Flag("corrupt-check-time", DURATION, "0s", FEATURES, HERE,
          "Interval between comparisons of the members' data hashes; 0s for none. With keelson server, the default"
          + " is 1h."),
      new Flag("compact-hash-check-enabled", BOOL, "false", FEATURES, HERE,
          "Compare the members' data hashes after compactions."),
      new Flag("compact-hash-check-time", DURATION, "1m", FEATURES, HERE,
          "Interval between the checks of --compact-hash-check-enabled; 0s for the default."),
      new Flag("compaction-batch-limit", NUMBER, "1000", FEATURES, NONE, "Number of revisions per compaction batch."),
      new Flag("compaction-sleep-interval", DURATION, "10ms", FEATURES, NONE, "Pause between compaction batches."),
      new Flag("bootstrap-defrag-threshold-megabytes", NUMBER, "0", FEATURES, NONE,
          "Defragment at startup if that frees at least this many megabytes."),
      new Flag("max-learners", NUMBER, "1", FEATURES, HERE,
          "Maximum number of learners (non-voting members) in the cluster."),
      new Flag("downgrade-check-time", DURATION, "5s", FEATURES, NONE,
          "Interval between checks of a downgrade's progress."),
      new Flag("snapshot-catchup-entries", NUMBER, "5000", FEATURES, NONE,
          "Number of Raft log entries kept after a snapshot for slow followers."),
      new Flag("enable-v2v3", TEXT, "", FEATURES, NOT_BUILT, "Serve the v2 API from v3 keys."),
      new Flag("peer-skip-client-verify", BOOL, "false", FEATURES, NONE,
          "Do not verify the client certificates of peers."),
      new Flag("memory-mlock-enabled", BOOL, "false", FEATURES, NONE,
          "Lock the process in memory to prevent swapping."),
      new Flag("txn-mode-write-with-shared-buffer", BOOL, "true", FEATURES, NONE,
          "Use a shared buffer for reads in bbolt write transactions."),
      new Flag("stop-grpc-service-on-defrag", BOOL, "false", FEATURES, NONE,
          "Stop serving gRPC requests during defragmentation."),

      new Flag("unsafe-no-fsync", BOOL, "false", UNSAFE, HERE,
          "Do not fsync writes. Acknowledged writes can be lost in a crash."),
      new Flag("force-new-cluster", BOOL, "false", UNSAFE, HERE,
          "Remove all other members and restart as a single-member cluster with the existing data. Use it to recover"
          + " from a permanent loss of quorum."),

      new Flag("config-file", TEXT, "", GENERAL, HERE,
          "YAML file with all settings. If set, other flags and environment variables are ignored."),
      new Flag("version", BOOL, "false", GENERAL, HERE, "Print the version and exit."),
      new Flag("help", BOOL, "false", GENERAL, HERE, "Print this help and exit."));

  private static final Map<String, Flag> BY_NAME =
      ALL.stream().collect(Collectors.toUnmodifiableMap(Flag::name, Function.identity()));

  private Flags() {}

  /** Returns the flag of that name, in either spelling. */
  static Optional<Flag> named(String name) {
    return Optional.ofNullable(BY_NAME.get(normalized(name)));
  }

  private static String normalized(String name) {
    return name.startsWith(EXPERIMENTAL) ? name.substring(EXPERIMENTAL.length()) : name;
  }
}
