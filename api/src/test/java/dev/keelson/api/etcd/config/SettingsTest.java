package dev.keelson.api.etcd.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.discovery.Discovery;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsTest {
  @Test
  void without_flags_it_is_etcds_default_member() throws ConfigException {
    Settings settings = start();

    assertEquals("default", settings.member().name());
    assertEquals(Path.of("default.etcd"), settings.member().dataDirectory());
    assertEquals(List.of("http://localhost:2379"), settings.cluster().clientUrls());
    assertEquals(Map.of("default", List.of("http://localhost:2380")), settings.cluster().initial().peerUrls());
    assertEquals(Duration.ofMillis(100), settings.member().timing().heartbeat());
    assertEquals(1_572_864, settings.client().requestBytesMax());
    assertTrue(settings.notices().isEmpty());
  }

  @Test
  void all_of_gos_spellings_are_understood() throws ConfigException {
    assertEquals("x", start("--name", "x").member().name());
    assertEquals("x", start("--name=x").member().name());
    assertEquals("x", start("-name", "x").member().name());
    assertEquals("x", start("-name=x").member().name());
    assertFalse(start("--unsafe-no-fsync").member().fsync());
    assertTrue(start("--unsafe-no-fsync=false").member().fsync());
    assertEquals("y", start("--name=x", "--name=y").member().name());
  }

  @Test
  void an_unknown_flag_is_named() {
    var refused = assertThrows(ConfigException.class, () -> start("--nope"));

    assertEquals("flag provided but not defined: --nope. See 'etcd --help'.", refused.getMessage());
    assertEquals(2, refused.exitCode());
  }

  @Test
  void a_flag_without_its_value_is_named() {
    var refused = assertThrows(ConfigException.class, () -> start("--name"));

    assertEquals("flag needs an argument: --name. See 'etcd --help'.", refused.getMessage());
  }

  @Test
  void a_word_that_is_no_flag_is_refused_as_by_etcd() {
    var refused = assertThrows(ConfigException.class, () -> start("extra"));

    assertEquals("'extra' is not a valid flag. See 'etcd --help'.", refused.getMessage());
    assertEquals(1, refused.exitCode());
  }

  @Test
  void a_wrong_value_names_flag_value_and_remedy() {
    var refused = assertThrows(ConfigException.class, () -> start("--snapshot-count=abc"));

    assertEquals("invalid value \"abc\" for --snapshot-count: expected an integer, such as 10000. See 'etcd --help'.",
        refused.getMessage());
  }

  @Test
  void a_wrong_variable_is_named_as_a_variable() {
    var refused = assertThrows(ConfigException.class,
        () -> Settings.read(List.of(), Map.of("ETCD_SNAPSHOT_COUNT", "abc")));

    assertTrue(String.valueOf(refused.getMessage()).startsWith("invalid value \"abc\" for ETCD_SNAPSHOT_COUNT"),
        refused.getMessage());
    assertEquals(1, refused.exitCode());
  }

  @Test
  void a_variable_counts_like_its_flag() throws ConfigException {
    assertEquals("x", start(Map.of("ETCD_NAME", "x")).member().name());
    assertEquals(Duration.ofSeconds(5), start(Map.of("ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL", "5s"))
        .features().watchProgressInterval());
  }

  @Test
  void a_flag_and_its_variable_together_are_refused() {
    var refused = assertThrows(ConfigException.class,
        () -> Settings.read(List.of("--name=x"), Map.of("ETCD_NAME", "y")));

    assertEquals("conflicting environment variable \"ETCD_NAME\" is shadowed by corresponding command-line flag"
        + " (either unset environment variable or disable flag)", refused.getMessage());
  }

  @Test
  void an_unknown_variable_of_etcds_is_only_noticed() throws ConfigException {
    assertEquals(List.of("unrecognized environment variable ETCD_FOO=x"), start(Map.of("ETCD_FOO", "x")).notices());
  }

  @Test
  void experimental_spellings_are_taken_and_noticed() throws ConfigException {
    assertEquals(List.of("the flag --memory-mlock is accepted for compatibility and has no effect"),
        start("--experimental-memory-mlock=true").notices());
    assertTrue(start("--experimental-initial-corrupt-check=true").corruption().initial());
    assertEquals(Duration.ofSeconds(5), start("--experimental-watch-progress-notify-interval=5s")
        .features().watchProgressInterval());
  }

  @Test
  void only_a_server_checks_for_corruption_unless_it_is_told_not_to() throws ConfigException {
    assertEquals(new CorruptionSettings(false, Optional.empty(), Duration.ZERO, false), start().corruption());
    assertEquals(new CorruptionSettings(false, Optional.of(Duration.ofHours(1)), Duration.ZERO, true),
        start().forServer(true).corruption());
    assertEquals(Optional.of(Duration.ZERO), start("--corrupt-check-time=0").forServer(true).corruption().interval());
    assertEquals(new CorruptionSettings(true, Optional.empty(), Duration.ofMinutes(1), false),
        start("--feature-gates=InitialCorruptCheck=true,CompactHashCheck=true").corruption());
    assertEquals(new CorruptionSettings(false, Optional.of(Duration.ZERO), Duration.ofMinutes(1), false),
        start("--compact-hash-check-enabled", "--compact-hash-check-time=0", "--corrupt-check-time=-1s").corruption());
  }

  @Test
  void a_feature_gate_switches_lease_checkpoints_and_others_are_noticed() throws ConfigException {
    Settings settings = start("--feature-gates=PriorityRequest=true, LeaseCheckpoint=true");

    assertTrue(settings.features().leaseCheckpoints());
    assertEquals(
        List.of("the feature gate PriorityRequest is accepted for compatibility and has no effect"),
        settings.notices());
    assertTrue(start("--feature-gates=AllAlpha=true").features().leaseCheckpoints());
    assertFalse(start("--feature-gates=AllAlpha=true,LeaseCheckpoint=false").features().leaseCheckpoints());
    assertThrows(ConfigException.class, () -> start("--feature-gates=LeaseCheckpoint"));
  }

  @Test
  void what_is_not_built_is_refused_rather_than_forgotten() {
    var refused = assertThrows(ConfigException.class, () -> start("--enable-v2v3=1"));

    assertEquals("cannot start with --enable-v2v3=1: this feature is not supported; remove the setting to start.",
        refused.getMessage());
  }

  @Test
  void gates_that_are_always_on_need_no_notice_and_unknown_ones_get_their_own() throws ConfigException {
    assertEquals(List.of(), start("--feature-gates=FastLeaseKeepAlive=true").notices());
    assertEquals(List.of("the feature gate FastLeaseKeepAlive is accepted for compatibility and has no effect",
        "the feature gate Fast is unknown and is ignored"),
        start("--feature-gates=FastLeaseKeepAlive=false,Fast=true").notices());
  }

  @Test
  void v3_discovery_needs_a_token_and_endpoints_and_no_other_source() throws ConfigException {
    var cluster = start("--discovery-token=t", "--discovery-endpoints=a:1,http://b:2", "--discovery-cacert=ca.pem",
        "--discovery-user=ann:a:b").cluster();
    var discovery = cluster.discoveryCluster().orElseThrow();

    assertEquals("t", cluster.token());
    assertEquals("[https://a:1, http://b:2]", discovery.remote().endpoints().toString());
    assertEquals(List.of("ann", "a:b"), List.of(discovery.user(), discovery.password()));
    assertThrows(ConfigException.class, () -> start("--discovery-token=t"));
    assertThrows(ConfigException.class, () -> start("--discovery-token=t", "--discovery-endpoints=a"));
    assertThrows(ConfigException.class,
        () -> start("--discovery-token=t", "--discovery-endpoints=a:1", "--discovery-srv=example.test"));
  }

  @Test
  void members_are_listed_or_discovered() throws ConfigException {
    assertEquals(Optional.of(new Discovery("example.com", "blue")),
        start("--discovery-srv=example.com", "--discovery-srv-name=blue").cluster().discovery());
    assertEquals("multiple discovery or bootstrap flags are set. Choose one of \"initial-cluster\", \"discovery\" or"
        + " \"discovery-srv\"", assertThrows(ConfigException.class, () -> start(
            "--discovery-srv=example.com", "--initial-cluster=default=http://localhost:2380")).getMessage());
  }

  @Test
  void the_directory_where_members_meet_is_their_token() throws ConfigException {
    var url = "http://10.0.0.9:2379/v2/keys/new";
    var cluster = start("--discovery=" + url, "--discovery-proxy=10.0.0.8:3128").cluster();
    assertEquals(url, cluster.token());
    assertEquals(Optional.of(new DiscoveryUrl(URI.create(url),
        new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved("10.0.0.8", 3128)))), cluster.registry());
    assertEquals("invalid value \"example.com\" for --discovery: expected a URL, such as"
        + " http://10.0.0.9:2379/v2/keys/discovery/TOKEN. See 'etcd --help'.",
        assertThrows(ConfigException.class, () -> start("--discovery=example.com")).getMessage());
    for (var other : List.of("--discovery-srv=example.com", "--initial-cluster=default=http://localhost:2380")) {
      assertTrue(String.valueOf(assertThrows(ConfigException.class, () -> start("--discovery=" + url, other))
          .getMessage()).startsWith("multiple discovery or bootstrap flags are set."), other);
    }
  }

  @Test
  void a_certificate_needs_its_key_and_a_secure_url_needs_both() {
    assertEquals("KeyFile and CertFile must both be present[key: , cert: x.pem]: set both --cert-file and --key-file",
        assertThrows(ConfigException.class, () -> start("--cert-file=x.pem")).getMessage());
    assertEquals("TLS key/cert (--peer-cert-file/--peer-key-file) must be provided for peer url https://127.0.0.1:2380"
        + " with HTTPS scheme", assertThrows(ConfigException.class,
            () -> start("--listen-peer-urls=https://127.0.0.1:2380")).getMessage());
  }

  @Test
  void secure_and_plain_urls_stand_side_by_side_for_clients() throws ConfigException {
    ClientSettings client = start("--listen-client-urls=https://127.0.0.1:1,http://127.0.0.1:2", "--auto-tls",
        "--advertise-client-urls=https://127.0.0.1:1", "--tls-min-version=TLS1.3").client();

    assertEquals(List.of(true, false), client.places().stream().map(TcpAddress::secure).toList());
    assertEquals(1, client.tls().selfSignedYears());
    assertEquals(List.of("TLSv1.3"), client.tls().dialect().protocols());
    assertThrows(ConfigException.class,
        () -> start("--listen-peer-urls=https://127.0.0.1:1,http://127.0.0.1:2", "--peer-auto-tls"));
  }

  @Test
  void urls_for_http_are_more_urls_for_clients() throws ConfigException {
    ClientSettings client = start("--listen-client-http-urls=http://127.0.0.1:3,unix:///run/http.sock").client();

    assertEquals(List.of(2379, 3), client.places().stream().map(place -> place.address().getPort()).toList());
    assertEquals(1, client.sockets().clients().size());
  }

  @Test
  void tokens_have_their_options_behind_them() throws ConfigException {
    AuthSettings auth = start("--auth-token=jwt,pub-key=a.pem,ttl=10m", "--bcrypt-cost=4").auth();

    assertEquals(AuthSettings.TokenKind.JWT, auth.tokens());
    assertEquals(Map.of("pub-key", "a.pem", "ttl", "10m"), auth.tokenOptions());
    assertThrows(ConfigException.class, () -> start("--auth-token=nonsense"));
  }

  @Test
  void a_security_switch_that_is_off_is_no_request() throws ConfigException {
    assertTrue(start("--client-cert-auth=false", "--peer-auto-tls=false", "--cors=*").notices().isEmpty());
  }

  @Test
  void client_urls_must_be_advertised_when_they_are_chosen() {
    var refused = assertThrows(ConfigException.class, () -> start("--listen-client-urls=http://127.0.0.1:1"));

    assertTrue(String.valueOf(refused.getMessage()).startsWith(
        "--advertise-client-urls is required when --listen-client-urls is set explicitly"), refused.getMessage());
  }

  @Test
  void a_host_name_cannot_be_bound() {
    var refused = assertThrows(ConfigException.class, () -> start(
        "--listen-client-urls=http://example.com:2379", "--advertise-client-urls=http://example.com:2379"));

    assertTrue(String.valueOf(refused.getMessage()).contains("expected IP in URL for binding"),
        refused.getMessage());
  }

  @Test
  void a_unix_socket_is_named_by_host_and_path() throws ConfigException {
    var urls = "http://127.0.0.1:1,unix://localhost:2379,unixs:///run/etcd.sock";
    var settings = start(
        "--listen-client-urls=" + urls, "--advertise-client-urls=" + urls, "--cert-file=a", "--key-file=b");

    assertEquals(
        List.of(new TcpAddress(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), false, "http://127.0.0.1:1")),
        settings.client().places());
    assertEquals(
        List.of(new UnixSocket(Path.of("localhost:2379"), false), new UnixSocket(Path.of("/run/etcd.sock"), true)),
        settings.client().sockets().clients());
    assertEquals(
        List.of("http://127.0.0.1:1", "unix://localhost:2379", "unixs:///run/etcd.sock"),
        settings.cluster().clientUrls());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      --advertise-client-urls=unix:// | expected a URL such as http://127.0.0.1:2379, got unix://
      --advertise-client-urls=unix:a  | expected a socket path such as unix:///run/etcd.sock, got unix:a
      --listen-peer-urls=unix:a       | expected a socket path such as unix:///run/etcd.sock, got unix:a
      """)
  void a_socket_that_cannot_be_is_refused_with_the_reason(String flag, String reason) {
    var refused = assertThrows(ConfigException.class, () -> start(flag));

    assertTrue(String.valueOf(refused.getMessage()).contains(reason), refused.getMessage());
  }

  @Test
  void an_election_takes_at_least_five_heartbeats() {
    var refused = assertThrows(ConfigException.class, () -> start("--heartbeat-interval=500"));

    assertEquals("--election-timeout[1000ms] should be at least as 5 times as --heartbeat-interval[500ms]."
        + " See 'etcd --help'.", refused.getMessage());
  }

  @Test
  void initial_cluster_gathers_urls_by_name() throws ConfigException {
    Settings settings = start("--initial-cluster=a=http://10.0.0.1:2,b=http://10.0.0.2:2,a=http://10.0.0.1:1");

    assertEquals(Map.of("a", List.of("http://10.0.0.1:1", "http://10.0.0.1:2"), "b", List.of("http://10.0.0.2:2")),
        settings.cluster().initial().peerUrls());
  }

  @Test
  void retention_is_read_as_etcd_reads_it() throws ConfigException {
    assertEquals(new Retention.All(), start().retention());
    assertEquals(new Retention.Period(Duration.ofHours(2)), start("--auto-compaction-retention=2").retention());
    assertEquals(new Retention.Period(Duration.ofMinutes(90)), start("--auto-compaction-retention=1.5h").retention());
    assertEquals(new Retention.Revisions(1000),
        start("--auto-compaction-mode=revision", "--auto-compaction-retention=1000").retention());
    assertThrows(ConfigException.class, () -> start("--auto-compaction-retention=foo"));
    assertThrows(ConfigException.class,
        () -> start("--auto-compaction-mode=revision", "--auto-compaction-retention=10m"));
  }

  @Test
  void help_shows_every_flag_under_its_heading() throws ConfigException {
    var help = assertInstanceOf(Settings.Request.Help.class, Settings.read(List.of("-h"), Map.of()));

    for (Flag flag : Flags.ALL) {
      assertTrue(help.text().contains("--" + flag.name()), flag.name());
    }
    assertTrue(help.text().contains("Clustering:"), help.text());
  }

  @Test
  void version_is_asked_for_by_its_flag() throws ConfigException {
    assertInstanceOf(Settings.Request.Version.class, Settings.read(List.of("--version"), Map.of()));
  }

  static Settings start(String... arguments) throws ConfigException {
    return start(Map.of(), arguments);
  }

  static Settings start(Map<String, String> environment, String... arguments) throws ConfigException {
    var start = assertInstanceOf(Settings.Request.Start.class, Settings.read(List.of(arguments), environment));
    return start.settings();
  }
}
