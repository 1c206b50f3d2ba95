package dev.keelson.api.etcd;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.keelson.api.etcd.client.MemberChannels;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.gateway.EquivalentGrpcCall;
import dev.keelson.api.etcd.grpcproxy.GrpcProxy;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.LeaseGrpc;
import dev.keelson.api.proto.etcd.LeaseKeepAliveRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.WatchCreateRequest;
import dev.keelson.api.proto.etcd.WatchGrpc;
import dev.keelson.api.proto.etcd.WatchRequest;
import dev.keelson.api.proto.health.HealthCheckRequest;
import dev.keelson.api.proto.health.HealthCheckResponse;
import dev.keelson.api.proto.health.HealthGrpc;
import dev.keelson.serving.http.Keys;
import dev.keelson.serving.lifecycle.Closer;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may do what at one member that has users: root, rita who reads and writes what begins with a, and ann. */
class AccessTest {
  private static final String ROOT = basic("root", "pw");
  private static final String ANN = basic("ann", "pw");

  private static final Closer PARTS = new Closer();
  private static final HttpClient HTTP = PARTS.add(HttpClient.newHttpClient());
  /** Connections that prove who somebody is by his certificate. */
  private static final Map<String, Line> PROVEN = new HashMap<>();

  private static String url = "";
  private static Line plain = new Line(NettyChannelBuilder.forAddress("localhost", 1));

  /** A connection for gRPC. */
  private record Line(ManagedChannel channel) implements AutoCloseable {
    Line(NettyChannelBuilder builder) {
      this(builder.build());
    }

    @Override
    public void close() {
      channel.shutdownNow();
    }
  }

  private static String basic(String user, String password) {
    return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
  }

  @BeforeAll
  static void start(@TempDir Path path) throws Exception {
    var server = Keys.make(path, "server");
    var people = new ArrayList<Keys>();
    for (var user : List.of("ann", "rita", "root")) {
      people.add(Keys.make(path, user));
    }
    var request = Settings.read(List.of("--data-dir=" + path, "--listen-client-urls=http://127.0.0.1:0,"
        + "https://127.0.0.1:0", "--cert-file=" + server.writeCertificate(path), "--key-file=" + server.writeKey(path),
        "--trusted-ca-file=" + Keys.writeCertificates(path, people), "--client-cert-auth",
        "--advertise-client-urls=http://127.0.0.1:2379", "--listen-peer-urls=http://127.0.0.1:0",
        "--heartbeat-interval=1000", "--election-timeout=10000", "--bcrypt-cost=4"), Map.of());
    var member = PARTS.add(RunningMember.start(
        assertInstanceOf(Settings.Request.Start.class, request).settings(), (_, _) -> { }));
    member.ready().get(60, TimeUnit.SECONDS);
    url = "http://127.0.0.1:" + member.clientAddresses().getFirst().getPort();
    plain = PARTS.add(new Line(NettyChannelBuilder.forAddress(member.clientAddresses().getFirst()).usePlaintext()));
    for (var person : people) {
      var tls = GrpcSslContexts.forClient().trustManager(server.certificate())
          .keyManager(person.key(), person.certificate()).build();
      var channel = NettyChannelBuilder.forAddress(member.clientAddresses().getLast()).sslContext(tls);
      PROVEN.put(person.name(), PARTS.add(new Line(channel)));
    }
    assertEquals(201, ask("PUT", "/v2/keys/a?value=1", "", "").statusCode());
    assertEquals(200, ask("POST", "/v3/lease/grant", "", "{\"ID\":77,\"TTL\":3600}").statusCode());
    assertEquals(200, ask("POST", "/v3/kv/put", "", "{\"key\":\"YWw=\",\"lease\":77}").statusCode());
    for (var leader : List.of("YWUvMQ==", "YmUvMQ==")) { // ae/1 and be/1: an observer is answered at once
      assertEquals(200, ask("POST", "/v3/kv/put", "", "{\"key\":\"" + leader + "\"}").statusCode());
    }
    for (var step : List.of(
        "user/add {\"name\":\"root\",\"password\":\"pw\"}", "user/add {\"name\":\"ann\",\"password\":\"pw\"}",
        "user/add {\"name\":\"rita\",\"password\":\"pw\"}", "role/add {\"name\":\"a\"}",
        "role/grant {\"name\":\"a\",\"perm\":{\"permType\":\"READWRITE\",\"key\":\"YQ==\",\"range_end\":\"Yg==\"}}",
        "user/grant {\"user\":\"rita\",\"role\":\"a\"}",
        "role/add {\"name\":\"root\"}", "user/grant {\"user\":\"root\",\"role\":\"root\"}", "enable {}")) {
      var words = step.split(" ", 2);
      assertEquals(200, ask("POST", "/v3/auth/" + words[0], "", words[1]).statusCode(), step);
    }
  }

  @AfterAll
  static void stop() {
    PARTS.close();
  }

  private static HttpResponse<String> ask(String method, String path, String authorization, String body)
      throws IOException, InterruptedException {
    var request = HttpRequest.newBuilder(URI.create(url + path)).method(method, BodyPublishers.ofString(body))
        .header("Content-Type", "application/json");
    if (!authorization.isEmpty()) {
      request.header("Authorization", authorization);
    }
    return HTTP.send(request.build(), BodyHandlers.ofString());
  }

  private static String token(String user) throws IOException, InterruptedException {
    var answer = ask("POST", "/v3/auth/authenticate", "", "{\"name\":\"" + user + "\",\"password\":\"pw\"}").body();
    return answer.replaceFirst(".*\"token\":\"([^\"]*)\".*", "$1");
  }

  /** The first line of an answer: some have no end. */
  private static String begin(String path, String token, String body) throws IOException, InterruptedException {
    var request = HttpRequest.newBuilder(URI.create(url + path)).POST(BodyPublishers.ofString(body));
    if (!token.isEmpty()) {
      request.header("Authorization", token);
    }
    try (var answer = HTTP.send(request.build(), BodyHandlers.ofInputStream()).body()) {
      var line = new ByteArrayOutputStream();
      for (int next = answer.read(); next >= 0 && next != '\n'; next = answer.read()) {
        line.write(next);
      }
      return line.toString(StandardCharsets.UTF_8);
    }
  }

  /** Whom a request does not fail for his want of rights; {@code -} is somebody without credentials. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      kv/range | {"key":"YQ=="} | rita root
      kv/range | {"key":"Yg=="} | root
      kv/range | {"key":"YQ==","range_end":"Yw=="} | root
      kv/put | {"key":"YQ==","value":"YQ=="} | rita root
      kv/put | {"key":"Yg==","value":"YQ=="} | root
      kv/deleterange | {"key":"YWI="} | rita root
      kv/deleterange | {"key":"Yg=="} | root
      kv/txn | {"success":[{"request_range":{"key":"YQ=="}}]} | rita root
      kv/txn | {"compare":[{"key":"Yg==","target":"VERSION","version":1}]} | root
      kv/compaction | {"revision":"999999"} | root
      watch | {"create_request":{"key":"YQ=="}} | rita root
      watch | {"create_request":{"key":"Yg=="}} | root
      watch | {"create_request":{"key":"YQ==","range_end":"AA=="}} | root
      lease/grant | {"TTL":"60"} | ann rita root
      lease/revoke | {"ID":"4711"} | ann rita root
      lease/keepalive | {"ID":"4711"} | ann rita root
      lease/keepalive | {"ID":"77"} | rita root
      lease/timetolive | {"ID":"4711"} | ann rita root
      lease/timetolive | {"ID":"77"} | ann rita root
      lease/timetolive | {"ID":"77","keys":true} | rita root
      lease/leases | {} | rita root
      cluster/member/list | {} | ann rita root
      cluster/member/add | {"peerURLs":["x"]} | root
      cluster/member/remove | {"ID":"4711"} | root
      cluster/member/update | {"ID":"4711","peerURLs":["http://127.0.0.1:1"]} | root
      cluster/member/promote | {"ID":"4711"} | root
      maintenance/alarm | {} | ann rita root
      maintenance/alarm | {"action":"ACTIVATE","alarm":"NONE"} | root
      maintenance/status | {} | ann rita root
      maintenance/defragment | {} | root
      maintenance/hash | {} | root
      maintenance/hashkv | {} | root
      maintenance/snapshot | {} | root
      maintenance/transfer-leadership | {"targetID":"4711"} | root
      maintenance/downgrade | {} | root
      """)
  void every_call_has_those_who_may(String call, String body, String allowed) throws Exception {
    assertEquals(allowed, past(call, body));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      auth/status | {} | - ann rita root
      auth/user/list | {} | root
      auth/user/get | {"name":"root"} | root
      auth/user/get | {"name":"rita"} | rita root
      auth/user/add | {"name":"ann","password":"x"} | root
      auth/user/delete | {"name":"zoe"} | root
      auth/user/changepw | {"name":"zoe","password":"x"} | root
      auth/user/grant | {"user":"zoe","role":"a"} | root
      auth/user/revoke | {"name":"zoe","role":"a"} | root
      auth/role/list | {} | root
      auth/role/get | {"role":"a"} | rita root
      auth/role/get | {"role":"root"} | root
      auth/role/add | {"name":""} | root
      auth/role/delete | {"role":"z"} | root
      auth/role/grant | {"name":"z"} | root
      auth/role/revoke | {"role":"z"} | root
      auth/enable | {} | root
      """)
  void users_and_roles_are_roots_business(String call, String body, String allowed) throws Exception {
    assertEquals(allowed, past(call, body));
  }

  /** They are made of other calls, which are checked. With a lease that is not there, nobody has to wait. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      lock/lock | {"name":"YQ==","lease":"4711"} | rita root
      lock/lock | {"name":"Yg==","lease":"4711"} | root
      lock/unlock | {"key":"YWI="} | rita root
      lock/unlock | {"key":"Yg=="} | root
      election/campaign | {"name":"YQ==","lease":"4711"} | rita root
      election/campaign | {"name":"Yg==","lease":"4711"} | root
      election/proclaim | {"leader":{"key":"YWI=","rev":"4711"}} | rita root
      election/proclaim | {"leader":{"key":"Yg==","rev":"4711"}} | root
      election/leader | {"name":"YQ=="} | rita root
      election/leader | {"name":"Yg=="} | root
      election/observe | {"name":"YWU="} | rita root
      election/observe | {"name":"YmU="} | root
      election/resign | {"leader":{"key":"YWI=","rev":"4711"}} | rita root
      election/resign | {"leader":{"key":"Yg==","rev":"4711"}} | root
      """)
  void locks_and_elections_need_the_rights_to_their_keys(String call, String body, String allowed) throws Exception {
    assertEquals(allowed, past(call, body));
  }

  /** etcd before 3.7.1 took the end of "all keys from here on" for no end, and checked only the first key. */
  @Test
  void a_permission_for_one_key_allows_no_watch_of_the_keys_after_it() throws Exception {
    for (var step : List.of("user/add {\"name\":\"otto\",\"password\":\"pw\"}", "role/add {\"name\":\"o\"}",
        "role/grant {\"name\":\"o\",\"perm\":{\"key\":\"bw==\"}}", "user/grant {\"user\":\"otto\",\"role\":\"o\"}")) {
      var words = step.split(" ", 2);
      assertEquals(200, ask("POST", "/v3/auth/" + words[0], token("root"), words[1]).statusCode(), step);
    }

    assertTrue(isPast(begin("/v3/watch", token("otto"), "{\"create_request\":{\"key\":\"bw==\"}}")));
    assertTrue(begin("/v3/watch", token("otto"), "{\"create_request\":{\"key\":\"bw==\",\"range_end\":\"AA==\"}}")
        .contains("permission denied"));
  }

  @Test
  void a_streamed_range_needs_the_permission_for_all_its_keys() throws Exception {
    var kv = KVGrpc.newBlockingStub(plain.channel()).withInterceptors(withToken("rita"));
    var range = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a"));

    assertTrue(kv.rangeStream(range.setRangeEnd(ByteString.copyFromUtf8("b")).build()).hasNext());
    assertDenied(() -> kv.rangeStream(range.setRangeEnd(ByteString.copyFromUtf8("c")).build()).hasNext());
  }

  @Test
  void the_proxy_gives_no_user_what_it_has_cached_or_watches_for_another() throws Exception {
    try (var proxy = GrpcProxy.start(List.of("start", "--listen-addr=127.0.0.1:0", "--endpoints=" + url));
        var line = new Line(NettyChannelBuilder.forAddress(proxy.address()).usePlaintext())) {
      var kv = KVGrpc.newBlockingStub(line.channel());
      var range = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("al")).setSerializable(true).build();
      var ofAnn = kv.withInterceptors(withToken("ann"));
      assertEquals(1, kv.withInterceptors(withToken("rita")).range(range).getCount());
      assertDenied(() -> ofAnn.range(range));

      var create = WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder().setKey(range.getKey()));
      for (var user : List.of("rita", "ann")) {
        var watch = WatchGrpc.newBlockingV2Stub(line.channel()).withInterceptors(withToken(user)).watch();
        assertTrue(watch.write(create.build()));
        assertEquals(user.equals("ann"), requireNonNull(watch.read()).getCanceled());
      }
    }
  }

  @Test
  void a_password_can_be_changed_by_giving_its_hash() throws Exception {
    var hash = OpenBSDBCrypt.generate("2a", "secret".toCharArray(), new byte[16], 4);
    var change = "{\"name\":\"hal\",\"hashedPassword\":\"%s\"}";
    var login = "{\"name\":\"hal\",\"password\":\"%s\"}";
    assertEquals(200, ask("POST", "/v3/auth/user/add", token("root"), login.formatted("pw")).statusCode());
    for (var malformed : List.of(hash, "YWJj")) {
      assertEquals(400, ask("POST", "/v3/auth/user/changepw", token("root"), change.formatted(malformed)).statusCode());
    }
    assertEquals(200, ask("POST", "/v3/auth/authenticate", "", login.formatted("pw")).statusCode());

    var encoded = Base64.getEncoder().encodeToString(hash.getBytes(StandardCharsets.UTF_8));
    assertEquals(200, ask("POST", "/v3/auth/user/changepw", token("root"), change.formatted(encoded)).statusCode());
    assertEquals(200, ask("POST", "/v3/auth/authenticate", "", login.formatted("secret")).statusCode());
    assertEquals(400, ask("POST", "/v3/auth/authenticate", "", login.formatted("")).statusCode());
  }

  private static ClientInterceptor withToken(String user) throws IOException, InterruptedException {
    var headers = new Metadata();
    headers.put(MemberChannels.TOKEN, token(user));
    return MetadataUtils.newAttachHeadersInterceptor(headers);
  }

  private static void assertDenied(Executable call) {
    assertEquals(Status.Code.PERMISSION_DENIED, assertThrows(StatusRuntimeException.class, call).getStatus().getCode());
  }

  /** The same whichever way they come: by JSON or gRPC with a token, by gRPC with a certificate. */
  private static String past(String call, String body) throws Exception {
    var path = "/v3/" + call;
    var past = new StringJoiner(" ");
    for (var user : List.of("-", "ann", "rita", "root")) {
      var token = user.equals("-") ? "" : token(user);
      var answer = begin(path, token, body);
      boolean json = isPast(answer);
      assertEquals(json, isPast(EquivalentGrpcCall.begin(plain.channel(), path, token, body)),
          user + " by gRPC, not " + answer);
      var proven = PROVEN.get(user);
      if (proven != null) {
        assertEquals(json, isPast(EquivalentGrpcCall.begin(proven.channel(), path, "", body)),
            user + " by certificate");
      }
      if (json) {
        past.add(user);
      }
    }
    return past.toString();
  }

  /** A WebSocket names its token as a protocol, and has the rights of that user. */
  @ParameterizedTest
  @CsvSource({"-, false", "ann, false", "rita, true", "root, true"})
  void a_socket_is_no_other_way_in(String user, boolean allowed) throws Exception {
    var received = new FirstMessage();
    var sockets = HTTP.newWebSocketBuilder();
    if (!user.equals("-")) {
      sockets.subprotocols("Bearer", token(user));
    }
    var socket = sockets.buildAsync(URI.create(url.replaceFirst("http", "ws") + "/v3/watch"), received)
        .get(60, TimeUnit.SECONDS);
    socket.sendText("{\"create_request\":{\"key\":\"YQ==\"}}", true).get(60, TimeUnit.SECONDS);
    var answer = received.get();
    assertEquals(allowed, isPast(answer), answer);
    assertTrue(!allowed || answer.contains("\"created\":true"), answer);
    socket.abort();
  }

  private static boolean isPast(String answer) {
    return !answer.contains("permission denied") && !answer.contains("user name is empty");
  }

  /** Prometheus and load balancers have no credentials. */
  @ParameterizedTest
  @ValueSource(strings = {"/health", "/livez", "/readyz", "/metrics", "/debug/vars", "/version", "/v2/stats/self",
      "/v2/stats/store", "/v2/auth/enable"})
  void how_a_member_is_may_be_known_to_all(String path) throws Exception {
    assertEquals(200, ask("GET", path, "", "").statusCode());
  }

  @Test
  void health_by_grpc_may_be_known_to_all() {
    assertEquals(HealthCheckResponse.ServingStatus.SERVING, HealthGrpc.newBlockingStub(plain.channel())
        .check(HealthCheckRequest.getDefaultInstance()).getStatus());
  }

  @Test
  void who_would_switch_users_off_is_root() throws Exception {
    for (var stranger : List.of("", token("ann"), token("rita"))) {
      assertTrue(begin("/v3/auth/disable", stranger, "{}").contains("\"error\""));
    }
    assertEquals(401, ask("DELETE", "/v2/members/1", "", "").statusCode());
  }

  @Test
  void members_are_listed_by_all_and_changed_by_root() throws Exception {
    var another = "{\"peerURLs\":[\"http://127.0.0.1:1\"]}";
    for (var stranger : List.of("", ANN, basic("root", "guess"), "Basic ?", "made-up", token("ann"))) {
      assertEquals(401, ask("POST", "/v2/members", stranger, another).statusCode(), stranger);
      assertEquals(401, ask("DELETE", "/v2/members/1", stranger, "").statusCode(), stranger);
      assertEquals(200, ask("GET", "/v2/members", stranger, "").statusCode(), stranger);
      assertEquals(200, ask("GET", "/v2/members/leader", stranger, "").statusCode(), stranger);
      assertEquals(200, ask("GET", "/v2/machines", stranger, "").statusCode(), stranger);
    }
    for (var root : List.of(ROOT, token("root"), "Bearer " + token("root"))) {
      assertEquals(200, ask("GET", "/v2/members", root, "").statusCode(), root);
      assertEquals(404, ask("DELETE", "/v2/members/1", root, "").statusCode(), root);
    }
  }

  @Test
  void the_v2_keys_are_open_until_v2_users_are_enabled() throws Exception {
    assertEquals(200, ask("GET", "/v2/keys/a", "", "").statusCode());
    for (var caller : List.of("", ANN, ROOT)) {
      assertEquals(200, ask("PUT", "/v2/keys/a?value=2", caller, "").statusCode(), caller);
    }
  }

  @Test
  void a_stream_of_renewals_outlives_its_token() throws Exception {
    var headers = new Metadata();
    headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token("rita"));
    var stream = LeaseGrpc.newBlockingV2Stub(plain.channel())
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers)).leaseKeepAlive();
    for (int round = 0; round < 2; round++) {
      assertTrue(stream.write(LeaseKeepAliveRequest.newBuilder().setID(77).build()));
      assertEquals(3600, requireNonNull(stream.read()).getTTL());
      assertEquals(200, ask("POST", "/v3/auth/user/changepw", token("root"), "{\"name\":\"rita\",\"password\":\"pw\"}")
          .statusCode());
    }
    stream.halfClose();
  }

  @Test
  void each_renewal_of_a_stream_is_checked() throws Exception {
    var answers = ask("POST", "/v3/lease/keepalive", token("ann"), "{\"ID\":4711}{\"ID\":77}").body().lines().toList();
    assertTrue(answers.getFirst().contains("\"ID\":\"4711\""), answers::toString);
    assertTrue(answers.getLast().contains("permission denied"), answers::toString);
  }
}
