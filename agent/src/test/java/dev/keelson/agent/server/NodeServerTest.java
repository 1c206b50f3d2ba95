package dev.keelson.agent.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.server.NodePods.NodePod;
import dev.keelson.agent.server.NodePods.PodContainer;
import dev.keelson.agent.volume.job.PeerConnection;
import dev.keelson.agent.volume.job.VolumeService;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.client.liveness.Reachability;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import dev.keelson.orchestrator.pki.CertificateSpec;
import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.KeyFlags;
import dev.keelson.orchestrator.pki.PkiDirectory;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.upgrade.LocalUpgrades;
import dev.keelson.orchestrator.upgrade.UpgradeOrder;
import dev.keelson.orchestrator.volume.data.Inventory;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobState;
import dev.keelson.serving.metrics.Family;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node's server whose API server knows ann, who may read stats, by a token, and lets admin do everything. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class NodeServerTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Issuer ISSUER = new Issuer(Clock.systemUTC(), new SecureRandom());

  @TempDir
  private static Path directory = Path.of("");

  private final BlockingQueue<String> reviews = new LinkedBlockingQueue<>();
  private final AtomicInteger orderReads = new AtomicInteger();
  private ClusterKeys keys;
  private NodeServer server;
  private HttpClient stranger;
  private HttpClient admin;

  @BeforeAll
  void open() throws Exception {
    keys = new PkiDirectory(TokenKeyFiles.in(directory.resolve("pki")), ISSUER, Clock.systemUTC()).ensure(
        new KeyFlags(Optional.empty(), Optional.empty(), Optional.empty(), List.of(), Optional.empty()),
        ServingNames.ofApiServer("localhost", List.of(InetAddress.getLoopbackAddress())));
    Files.createDirectories(directory.resolve("logs/pods"));
    Files.writeString(directory.resolve("logs/pods/0.log"), "2026-11-21T21:59:00Z stdout F one\n");
    Files.createSymbolicLink(directory.resolve("logs/out"), directory.resolve("pki/ca.key"));
    var settings = new NodeServerSettings("n", new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        keys.serving(),
        keys.clientAuthorities(), directory.resolve("logs"), JSON.createObjectNode().put("a", "b"),
        () -> Map.of("port", "10250"));
    server = NodeServer.open(settings, new RestClient(new Reviews()), new NodePods() {
      @Override
      public Optional<NodePod> pod(String namespace, String name) {
        return Optional.of(nodePod()).filter(_ -> namespace.equals("default") && name.equals("p"));
      }

      @Override
      public boolean isRunning(String containerId) {
        return false;
      }

      @Override
      public List<Pod> pods() {
        return List.of(nodePod().pod());
      }
    }, new NoStreams(), new FixedStats(), new MetricSources(
        () -> List.of(Family.gauge("of_agent", "", () -> 2)), () -> List.of(Family.gauge("of_probes", "", () -> 3))),
        name -> name.equals("dead") ? Reachability.SILENT : Reachability.UNKNOWN, new EchoVolumes(),
        new UpgradeHandler(LocalUpgrades.ofThisProcess(), new Reviews()), Clock.systemUTC());
    stranger = client(Optional.empty());
    var form = CertificateSpec.client("admin", List.of("system:masters"), Duration.ofDays(1));
    admin = client(Optional.of(ISSUER.issue(keys.signer().orElseThrow(), form)));
  }

  @AfterAll
  void close() {
    stranger.shutdownNow();
    admin.shutdownNow();
    server.close();
  }

  private NodePod nodePod() {
    var pod = json("""
        {"metadata": {"namespace": "default", "name": "p", "uid": "u"},
         "spec": {"containers": [{"name": "c", "image": "i"}, {"name": "d", "image": "j"}]},
         "status": {"containerStatuses": [{"name": "c", "state": {"running": {}}},
                                          {"name": "d", "state": {"waiting": {"reason": "ImagePullBackOff"}}}]}}""");
    return new NodePod(Pod.of(pod), "s", Map.of("c",
        new PodContainer("1", false, directory.resolve("logs/pods/0.log"), Optional.empty(), false)));
  }

  private static ObjectNode json(String text) {
    try {
      return (ObjectNode) JSON.readTree(text);
    } catch (JsonProcessingException broken) {
      throw new AssertionError(broken);
    }
  }

  /** The API server, as far as the node asks it. */
  private final class Reviews implements Transport {
    @Override
    public Response send(Request request) {
      if (request.target().equals(UpgradeOrder.PATH)) {
        orderReads.incrementAndGet();
        return new Response(404, new byte[0]);
      }
      var question = json(new String(request.body(), UTF_8));
      var spec = question.path("spec");
      reviews.add(spec.toString());
      var status = question.putObject("status");
      if (request.target().contains("tokenreviews")) {
        if (spec.path("token").asText().startsWith("ann")) {
          status.put("authenticated", true).putObject("user").put("username", "ann").putArray("groups").add("dev");
        }
      } else {
        var attributes = spec.path("resourceAttributes");
        status.put("allowed", spec.path("user").asText().equals("admin")
            || List.of("metrics", "stats").contains(attributes.path("subresource").asText()));
      }
      return new Response(201, question.toString().getBytes(UTF_8));
    }

    @Override
    public StreamingResponse open(Request request) {
      throw new UnsupportedOperationException(request.target());
    }
  }

  private static final class NoStreams implements Streams {
    @Override
    public URI exec(String id, List<String> command, boolean stdin, boolean stdout, boolean stderr, boolean tty)
        throws IOException {
      throw new IOException("nothing runs here");
    }

    @Override
    public URI attach(String id, boolean stdin, boolean stdout, boolean stderr, boolean tty) throws IOException {
      throw new IOException("nothing runs here");
    }

    @Override
    public URI portForward(String sandboxId, List<Integer> ports) throws IOException {
      throw new IOException("nothing runs here");
    }
  }

  private static final class FixedStats implements StatsProvider {
    @Override
    public String summary() {
      return "{\"node\":{}}";
    }

    @Override
    public String history() {
      return "{\"samples\":[]}";
    }

    @Override
    public String cadvisor() {
      return "container_memory 1\n";
    }

    @Override
    public String resource() {
      return "node_memory 2\n";
    }
  }

  private HttpClient client(Optional<Identity> identity) throws Exception {
    var trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("ca", keys.rootAuthorities().getFirst());
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    var own = KeyStore.getInstance("PKCS12");
    own.load(null, null);
    if (identity.isPresent()) {
      own.setKeyEntry("own", identity.get().key(), new char[0],
          identity.get().chain().toArray(X509Certificate[]::new));
    }
    var shown = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    shown.init(own, new char[0]);
    var tls = SSLContext.getInstance("TLS");
    tls.init(shown.getKeyManagers(), trust.getTrustManagers(), null);
    return HttpClient.newBuilder().sslContext(tls).build();
  }

  private String ask(HttpClient client, String path, String... headers) throws InterruptedException {
    var request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + server.port() + path));
    try {
      var answer = client.send((headers.length == 0 ? request : request.headers(headers)).build(),
          BodyHandlers.ofString());
      return answer.statusCode() + " " + answer.body();
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  @Test
  void strangers_are_not_let_in() throws Exception {
    assertEquals("401 Unauthorized", ask(stranger, "/healthz"));
    assertEquals("401 Unauthorized", ask(stranger, "/healthz", "Authorization", "Bearer wrong"));
    assertEquals("401 Unauthorized", ask(stranger, "/nothing"));
  }

  @Test
  void only_a_server_gets_a_probe_without_an_access_review_and_nothing_else() throws Exception {
    var form = CertificateSpec.client(Machines.SERVER_USER, List.of(), Duration.ofDays(1));
    try (var apiServer = client(Optional.of(ISSUER.issue(keys.signer().orElseThrow(), form)))) {
      assertEquals("200 SILENT", ask(apiServer, "/reachability/dead"));
      assertEquals("403", ask(apiServer, "/pods").substring(0, 3));
    }
    var other = CertificateSpec.client("bob", List.of(), Duration.ofDays(1));
    try (var bob = client(Optional.of(ISSUER.issue(keys.signer().orElseThrow(), other)))) {
      assertEquals("403", ask(bob, "/reachability/dead").substring(0, 3));
    }
    assertEquals("401 Unauthorized", ask(stranger, "/reachability/dead"));
  }

  @Test
  void bodies_are_judged_by_their_heads() throws Exception {
    assertEquals("401 Unauthorized", post(stranger, 1 << 20));
    assertEquals("413 request body is too large", post(admin, 2 << 20));
    assertEquals("404", post(admin, 100).substring(0, 3));
  }

  @Test
  void volume_jobs_need_permission_and_streams_only_their_token() throws Exception {
    assertEquals("401 Unauthorized", ask(stranger, "/volumes"));
    assertEquals("403 Forbidden (user=ann, verb=get, resource=nodes, subresource=proxy)",
        ask(stranger, "/volumes", "Authorization", "Bearer ann-volumes"));
    assertEquals("200 {\"used\":{\"v\":1},\"setAside\":[],\"copies\":[],\"movedTo\":{},\"adoptsAndChecks\":true}",
        ask(admin, "/volumes"));
    var job = ("{\"id\": \"j\", \"kind\": \"SEAL\"}" + " ".repeat(100_000)).getBytes(StandardCharsets.UTF_8);
    assertEquals("401 Unauthorized", post(stranger, "/volumes/jobs", job));
    assertEquals("200 {\"state\":\"DONE\",\"message\":\"j\",\"results\":{}}", post(admin, "/volumes/jobs", job));
    assertEquals("400", post(admin, "/volumes/jobs", new byte[] {'{', '}'}).substring(0, 3));
    assertEquals("500 t with secret", ask(stranger, "/volume-stream/t", VolumeHandlers.TOKEN_HEADER, "secret"));
  }

  private static final class EchoVolumes implements VolumeService {
    @Override
    public JobState poll(Job job) {
      return new JobState(JobState.State.DONE, job.id(), Map.of());
    }

    @Override
    public Inventory inventory() {
      return new Inventory(Map.of("v", 1L), List.of(), List.of(), Map.of());
    }

    @Override
    public void receive(String transfer, String token, Supplier<PeerConnection> accept) throws IOException {
      throw new IOException(transfer + " with " + token);
    }
  }

  @Test
  void an_upgrade_order_is_read_from_the_servers_and_not_from_the_request() throws Exception {
    var body = "no order".getBytes(UTF_8);
    assertTrue(post(stranger, "/upgrade", body).startsWith("401"));
    assertTrue(ask(admin, "/upgrade").contains("not installed from a package"));
    assertEquals(0, orderReads.get());
    assertTrue(post(admin, "/upgrade", body).contains("\"state\":\"NONE\""));
    assertEquals(1, orderReads.get());
  }

  private String post(HttpClient client, int bytes) throws Exception {
    return post(client, "/nothing", new byte[bytes]);
  }

  private String post(HttpClient client, String path, byte[] body) throws Exception {
    var request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + server.port() + path))
        .POST(HttpRequest.BodyPublishers.ofByteArray(body)).build();
    var answer = client.send(request, BodyHandlers.ofString());
    return answer.statusCode() + " " + answer.body();
  }

  @Test
  void the_api_server_says_who_may_do_what_and_is_not_asked_again_at_once() throws Exception {
    reviews.clear();
    for (int i = 0; i < 2; i++) {
      assertEquals("200 container_memory 1\n", ask(stranger, "/metrics/cadvisor", "Authorization", "Bearer ann1"));
    }
    assertEquals("{\"token\":\"ann1\"}", reviews.take());
    assertEquals("{\"user\":\"ann\",\"uid\":\"\",\"groups\":[\"dev\",\"system:authenticated\"],\"extra\":{},"
        + "\"resourceAttributes\":{\"verb\":\"get\",\"version\":\"v1\",\"resource\":\"nodes\",\"subresource\":"
        + "\"metrics\",\"name\":\"n\"}}", reviews.take());
    assertTrue(reviews.isEmpty(), reviews.toString());
    assertEquals("403 Forbidden (user=ann, verb=get, resource=nodes, subresource=proxy)",
        ask(stranger, "/pods", "Authorization", "Bearer ann1"));
    assertEquals("403 Forbidden (user=ann, verb=create, resource=nodes, subresource=proxy)",
        ask(stranger, "/exec/default/p/c?command=sh&input=1", "Authorization", "Bearer ann1"));
  }

  @Test
  void who_has_a_certificate_needs_no_token() throws Exception {
    assertEquals("200 ok", ask(admin, "/healthz"));
    assertEquals("200 ok", ask(admin, "/healthz/ping"));
    for (var unknown : List.of("/healthz/x", "/pods/x", "/configz/x", "/metrics/x")) {
      assertEquals("404", ask(admin, unknown).substring(0, 3), unknown);
    }
    assertEquals("200 {\"a\":\"b\"}", ask(admin, "/configz"));
    assertTrue(ask(admin, "/flagz").endsWith("\nport: 10250\n"));
    assertTrue(ask(admin, "/statusz").startsWith("200 kubelet statusz\n"));
    assertEquals("200 {\"node\":{}}", ask(admin, "/stats/summary"));
    assertEquals("200 {\"samples\":[]}", ask(admin, "/stats/history"));
    assertEquals("404 404 page not found", ask(admin, "/nothing"));
    assertTrue(ask(admin, "/metrics").contains("\nkubelet_running_pods 1\n"));
    assertTrue(ask(admin, "/metrics").contains("\nof_agent 2\n"));
    assertTrue(ask(admin, "/metrics/probes").endsWith("\nof_probes 3\n"));
    assertTrue(ask(admin, "/pods").startsWith("200 {\"kind\":\"PodList\""));
    assertEquals("200 {\"kind\":\"PodList\",\"apiVersion\":\"v1\",\"metadata\":{},\"items\":[{\"metadata\":{\"name\":"
        + "\"p\",\"namespace\":\"default\",\"uid\":\"u\"},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"i\","
        + "\"resources\":{}}]},\"status\":{}}]}", ask(admin, "/runningpods/"));
  }

  @Test
  void a_log_is_told_or_why_there_is_none() throws Exception {
    assertEquals("200 one\n", ask(admin, "/containerLogs/default/p/c?follow=true"));
    assertEquals("400 container \"d\" in pod \"p\" is waiting to start: trying and failing to pull image",
        ask(admin, "/containerLogs/default/p/d"));
    assertEquals("400 previous terminated container \"c\" in pod \"p\" not found",
        ask(admin, "/containerLogs/default/p/c?previous=true"));
    assertEquals("404 container \"x\" not found in pod \"p\"", ask(admin, "/containerLogs/default/p/x"));
    assertEquals("404 pod \"q\" does not exist", ask(admin, "/containerLogs/default/q/c"));
  }

  @Test
  void the_log_directory_can_be_read_and_nothing_else() throws Exception {
    assertTrue(ask(admin, "/logs/").contains("<a href=\"pods/\">pods/</a>"));
    assertEquals("200 2026-11-21T21:59:00Z stdout F one\n", ask(admin, "/logs/pods/0.log"));
    assertEquals("404 404 page not found", ask(admin, "/logs/out"));
    assertEquals("404 404 page not found", ask(admin, "/logs/%2e%2e/pki/ca.key"));
  }

  @Test
  void no_way_leads_into_a_container_that_does_not_run() throws Exception {
    assertEquals("500 container not found (\"c\")", ask(admin, "/exec/default/p/c?command=sh&output=1"));
    assertEquals("400 you must specify at least 1 of stdin, stdout, stderr",
        ask(admin, "/exec/default/p/c?command=sh"));
    assertEquals("400 \"x\" is not a valid port: use a number from 1 to 65535",
        ask(admin, "/portForward/default/p?port=x"));
  }
}
