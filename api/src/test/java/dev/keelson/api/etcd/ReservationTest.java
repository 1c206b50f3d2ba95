package dev.keelson.api.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.auth.Reservation;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.gateway.EquivalentGrpcCall;
import dev.keelson.serving.http.Keys;
import dev.keelson.serving.lifecycle.Closer;
import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a member with reserved keys serves to other machines. Here 127.0.0.1 plays the other machine. */
class ReservationTest {
  private static final Pattern KEY = Pattern.compile("<([^>]*)>");
  private static final Closer PARTS = new Closer();
  private static final HttpClient REMOTE = PARTS.add(HttpClient.newHttpClient());
  private static final HttpClient LOCAL =
      PARTS.add(HttpClient.newBuilder().localAddress(InetAddress.ofLiteral("127.0.0.2")).build());
  private static final AtomicInteger LOOKUPS = new AtomicInteger();
  private static List<InetSocketAddress> ports = List.of();
  private static List<ManagedChannel> plainAndSecure = List.of();

  @BeforeAll
  static void start(@TempDir Path path) throws Exception {
    var server = Keys.make(path, "server");
    var request = Settings.read(List.of("--data-dir=" + path, "--listen-client-urls=http://127.0.0.1:0,"
        + "https://127.0.0.1:0", "--cert-file=" + server.writeCertificate(path), "--key-file=" + server.writeKey(path),
        "--advertise-client-urls=http://127.0.0.1:2379", "--listen-peer-urls=http://127.0.0.1:0",
        "--heartbeat-interval=1000", "--election-timeout=10000"), Map.of());
    var member = PARTS.add(RunningMember.start(assertInstanceOf(Settings.Request.Start.class, request).settings(),
        new Reservation(List.of("/registry/"), ends -> isAdministrator(ends.client().getHostString()), true,
            () -> true),
        (_, _) -> { }));
    member.ready().get(60, TimeUnit.SECONDS);
    ports = member.clientAddresses();
    plainAndSecure = List.of(NettyChannelBuilder.forAddress(ports.getFirst()).usePlaintext().build(),
        NettyChannelBuilder.forAddress(ports.getLast())
            .sslContext(GrpcSslContexts.forClient().trustManager(server.certificate()).build()).build());
    for (var step : List.of("lease/grant {'ID':1,'TTL':3600}", "lease/grant {'ID':2,'TTL':3600}",
        "kv/put {'key':</registry/events/e>,'lease':1}", "kv/put {'key':</app/e>,'lease':2}")) {
      var words = step.split(" ", 2);
      assertEquals(200, ask(LOCAL, "POST", "/v3/" + words[0], json(words[1])).statusCode(), step);
    }
  }

  /** 127.0.0.3 is an administrator whose first lookup fails. */
  private static boolean isAdministrator(String client) throws IOException {
    if (client.equals("127.0.0.3") && LOOKUPS.incrementAndGet() == 1) {
      throw new IOException("too many open files");
    }
    return client.equals("127.0.0.2") || client.equals("127.0.0.3");
  }

  @AfterAll
  static void stop() {
    plainAndSecure.forEach(ManagedChannel::shutdownNow);
    PARTS.close();
  }

  /** Keys are written in angle brackets. */
  private static String json(String text) {
    return KEY.matcher(text.replace('\'', '"')).replaceAll(key -> '"'
        + Base64.getEncoder().encodeToString(key.group(1).getBytes(StandardCharsets.UTF_8)) + '"');
  }

  private static HttpResponse<Stream<String>> ask(HttpClient from, String method, String path, String body)
      throws IOException, InterruptedException {
    var url = URI.create("http://127.0.0.1:" + ports.getFirst().getPort() + path);
    return from.send(HttpRequest.newBuilder(url).method(method, BodyPublishers.ofString(body)).build(),
        BodyHandlers.ofLines());
  }

  private static String firstLine(HttpClient from, String call, String body) throws Exception {
    try (var lines = ask(from, "POST", "/v3/" + call, json(body)).body()) {
      return lines.findFirst().orElseThrow();
    }
  }

  private static void expect(boolean refused, String call, String body) throws Exception {
    for (var answer : List.of(firstLine(REMOTE, call, body),
        EquivalentGrpcCall.begin(plainAndSecure.getFirst(), "/v3/" + call, "", json(body)))) {
      assertEquals(refused, answer.contains("permission denied"), answer);
      assertEquals(refused, answer.contains("--insecure-client-urls"), answer);
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      kv/range | {'key':</registry/secrets/a>}
      kv/range | {'key':</registry/>,'count_only':true}
      kv/range | {'key':</>,'range_end':<0>}
      kv/range | {'key':'AA==','range_end':'AA=='}
      kv/range | {'key':</registry/z>,'range_end':</s>}
      kv/put | {'key':</registry/roles/a>}
      kv/put | {'key':</app/a>,'lease':1}
      kv/deleterange | {'key':</a>,'range_end':</z>}
      kv/txn | {'compare':[{'key':</registry/a>,'target':'VALUE'}]}
      kv/txn | {'compare':[{'key':</a>,'range_end':</z>}]}
      kv/txn | {'failure':[{'request_txn':{'success':[{'request_range':{'key':</registry/a>}}]}}]}
      kv/txn | {'success':[{'request_txn':{'compare':[{'key':</registry/a>}]}}]}
      kv/txn | {'success':[{'request_put':{'key':</app/a>,'lease':1}}]}
      kv/compaction | {'revision':2}
      watch | {'create_request':{'key':</registry/a>}}
      watch | {'create_request':{'range_end':'AA==','start_revision':1}}
      lease/revoke | {'ID':1}
      lease/keepalive | {'ID':1}
      lease/timetolive | {'ID':1,'keys':true}
      lock/lock | {'name':</registry>,'lease':2}
      lock/lock | {'name':</app/lock>,'lease':1}
      lock/unlock | {'key':</registry/events/e>}
      election/campaign | {'name':</registry/events>,'lease':2}
      election/proclaim | {'leader':{'key':</registry/events/e>,'rev':2}}
      election/leader | {'name':</registry/events>}
      election/observe | {'name':</registry/events>}
      election/resign | {'leader':{'key':</registry/events/e>,'rev':2}}
      cluster/member/add | {'peerURLs':['x']}
      cluster/member/remove | {'ID':4711}
      cluster/member/update | {'ID':4711}
      cluster/member/promote | {'ID':4711}
      maintenance/snapshot | {}
      maintenance/hash | {}
      maintenance/hashkv | {}
      maintenance/alarm | {'action':'ACTIVATE','alarm':'NOSPACE'}
      maintenance/transfer-leadership | {'targetID':4711}
      auth/enable | {}
      auth/disable | {}
      auth/user/add | {'name':'root'}
      auth/user/list | {}
      auth/role/add | {'name':'root'}
      """)
  void other_machines_are_refused(String call, String body) throws Exception {
    expect(true, call, body);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      kv/range | {'key':</>,'range_end':</registry/>}
      kv/range | {'key':</registry0>,'range_end':'AA=='}
      kv/put | {'key':</registry-of-app/a>,'lease':2}
      kv/deleterange | {'key':</app/none>}
      kv/txn | {'compare':[{'key':</app/a>}],'success':[{'request_put':{'key':</app/b>}}]}
      watch | {'create_request':{'key':</app/>,'range_end':</app0>}}
      lease/grant | {'TTL':60}
      lease/keepalive | {'ID':2}
      lease/timetolive | {'ID':2,'keys':true}
      lease/leases | {}
      lock/lock | {'name':</app/lock>,'lease':2}
      election/campaign | {'name':</app/leader>,'lease':2}
      cluster/member/list | {}
      maintenance/status | {}
      maintenance/alarm | {}
      auth/status | {}
      """)
  void the_rest_is_served(String call, String body) throws Exception {
    expect(false, call, body);
    assertTrue(firstLine(REMOTE, call, body).contains("\"header\""));
  }

  @ParameterizedTest
  @CsvSource({"PUT, /v2/keys/a?value=1, false", "GET, /v2/members, false", "GET, /v2/auth/enable, false",
      "GET, /health, false", "POST, /v2/members, true", "DELETE, /v2/members/1, true", "PUT, /v2/members/1, true",
      "PUT, /v2/auth/enable, true", "GET, /v2/auth/users, true"})
  void v2_is_served_without_changes_of_members_and_users(String method, String path, boolean refused) throws Exception {
    assertEquals(refused, ask(REMOTE, method, path, "").statusCode() == 403);
    assertNotEquals(403, ask(LOCAL, method, path, "").statusCode());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      watch | {'create_request':{'key':</registry/a>}}
      lease/keepalive | {'ID':1}
      election/leader | {'name':</registry/events>}
      maintenance/hash | {}
      """)
  void the_first_request_of_an_administrator_waits_for_the_lookup(String call, String body) throws Exception {
    var client = HttpClient.newBuilder().localAddress(InetAddress.ofLiteral("127.0.0.2")).build();
    try {
      var answer = firstLine(client, call, body);
      assertTrue(answer.contains("\"header\"") && !answer.contains("denied"), answer);
    } finally {
      client.shutdownNow();
    }
  }

  @ParameterizedTest
  @CsvSource({"localhost:1, , 200", "10.0.0.1, , 200", "[::1]:1, , 200", "localhost:1, http://localhost:1, 200",
      "localhost:1, http://localhost:2, 403", "localhost:1, null, 403", "127.0.0.1, https://page.example, 403",
      "page.example, , 421", "127.0.0.1.page.example:1, http://127.0.0.1.page.example:1, 421"})
  void foreign_web_pages_are_refused(String host, @Nullable String origin, int status) throws Exception {
    try (var socket = new Socket(ports.getFirst().getAddress(), ports.getFirst().getPort())) {
      socket.getOutputStream().write(("POST /v3/maintenance/status HTTP/1.1\r\nConnection: close\r\nHost: " + host
          + (origin == null ? "" : "\r\nOrigin: " + origin) + "\r\nContent-Length: 2\r\n\r\n{}")
          .getBytes(StandardCharsets.UTF_8));
      var response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertTrue(response.startsWith("HTTP/1.1 " + status), response);
      assertFalse(response.contains("Allow-Origin: *"), response);
    }
  }

  @Test
  void this_machine_and_clients_with_tls_read_reserved_keys() throws Exception {
    var range = "{'key':</registry/events/e>}";
    assertTrue(firstLine(LOCAL, "kv/range", range).contains("\"kvs\""));
    assertTrue(EquivalentGrpcCall.begin(plainAndSecure.getLast(), "/v3/kv/range", "", json(range)).contains("kvs"));
  }

  @Test
  void a_client_is_looked_up_only_when_needed_and_again_after_a_failure() throws Exception {
    var url = URI.create("http://127.0.0.1:" + ports.getFirst().getPort() + "/v3/lease/timetolive");
    try (var client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
        .localAddress(InetAddress.ofLiteral("127.0.0.3")).build()) {
      var open = HttpRequest.newBuilder(url).POST(BodyPublishers.ofString(json("{'ID':2,'keys':true}"))).build();
      var reserved = HttpRequest.newBuilder(url).POST(BodyPublishers.ofString(json("{'ID':1,'keys':true}"))).build();
      assertEquals(200, client.send(open, BodyHandlers.ofString()).statusCode());
      assertEquals(0, LOOKUPS.get());
      assertTrue(client.send(reserved, BodyHandlers.ofString()).body().contains("permission denied"));
      assertEquals(200, client.send(reserved, BodyHandlers.ofString()).statusCode());
    }
  }
}
