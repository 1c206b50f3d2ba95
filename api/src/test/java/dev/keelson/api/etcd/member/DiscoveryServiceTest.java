package dev.keelson.api.etcd.member;

import static java.util.Objects.requireNonNullElse;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member before a proxy that says what a test wants; a real etcd is in DiscoveryServiceIT. */
class DiscoveryServiceTest {
  private static final URI DIRECTORY = URI.create("http://registry.test:2379/v2/keys/new/");
  private static final String SIZE = "{\"action\":\"get\",\"node\":{\"key\":\"/new/_config/size\",\"value\":\"2\"}}";
  private static final String CREATED = "{\"action\":\"create\",\"node\":{\"key\":\"/new/a1\",\"createdIndex\":7}}";
  private static final String EMPTY = "{\"action\":\"get\",\"node\":{\"key\":\"/new\",\"dir\":true}}";

  /** Without an answer, it would ask for ever. */
  private static final String TOO_MUCH = "{\"errorCode\":300,\"message\":\"the test expects no such question\"}";

  private static final String ONE = nodes("a1", "a=http://a:1,a=http://a:2", 7);
  private static final String BOTH = ONE.replace("[{", "[{\"key\":\"/new/b2\",\"value\":\"b=http://b:1\","
      + "\"createdIndex\":9},{");

  private final Queue<String> answers = new ConcurrentLinkedQueue<>();
  private final Queue<String> asked = new ConcurrentLinkedQueue<>();
  private HttpServer server;

  private static String nodes(String key, String value, int index) {
    return "{\"action\":\"get\",\"node\":{\"key\":\"/new\",\"dir\":true,\"nodes\":[{\"key\":\"/new/" + key
        + "\",\"value\":\"" + value + "\",\"createdIndex\":" + index + "}]}}";
  }

  @BeforeEach
  void open() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void close() {
    server.stop(0);
  }

  private void answer(HttpExchange call) throws IOException {
    var form = new String(call.getRequestBody().readAllBytes(), StandardCharsets.US_ASCII);
    asked.add((call.getRequestMethod() + " " + call.getRequestURI() + " " + form).strip());
    var answer = requireNonNullElse(answers.poll(), TOO_MUCH);
    var body = answer.getBytes(StandardCharsets.UTF_8);
    call.getResponseHeaders().set("X-Etcd-Index", "8");
    call.sendResponseHeaders(answer.isEmpty() ? 503 : answer.contains("errorCode") ? 404 : 200,
        body.length == 0 ? -1 : body.length);
    call.getResponseBody().write(body);
    call.close();
  }

  private Map<String, List<String>> join(String... said) throws DirectoryException {
    answers.addAll(List.of(said));
    return new DiscoveryService(new DiscoveryV2Keys(DIRECTORY, new Proxy(Proxy.Type.HTTP, server.getAddress())), "a1")
        .join("a=http://a:1,a=http://a:2");
  }

  private String refused(String... said) {
    return String.valueOf(assertThrows(DirectoryException.class, () -> join(said)).getMessage());
  }

  @Test
  void it_registers_and_waits_for_the_others_by_way_of_a_proxy() throws Exception {
    assertEquals(Map.of("a", List.of("http://a:1", "http://a:2"), "b", List.of("http://b:1")),
        join(SIZE, EMPTY, CREATED, ONE, CREATED, BOTH));
    assertEquals(List.of(
        "GET http://registry.test:2379/v2/keys/new/_config/size",
        "GET http://registry.test:2379/v2/keys/new?quorum=true",
        "PUT http://registry.test:2379/v2/keys/new/a1?prevExist=false"
            + " value=a%3Dhttp%3A%2F%2Fa%3A1%2Ca%3Dhttp%3A%2F%2Fa%3A2",
        "GET http://registry.test:2379/v2/keys/new?quorum=true",
        "GET http://registry.test:2379/v2/keys/new?wait=true&recursive=true&waitIndex=9",
        "GET http://registry.test:2379/v2/keys/new?quorum=true"), List.copyOf(asked));
  }

  @Test
  void a_server_in_trouble_is_asked_again() throws Exception {
    assertEquals(2, join("", SIZE, EMPTY, CREATED, BOTH).size());
  }

  @Test
  void what_cannot_become_a_cluster_is_refused() {
    assertTrue(refused(SIZE, BOTH.replace("a1", "c3")).contains("(discovery: cluster is full)"));
    assertTrue(refused("{\"errorCode\":100,\"message\":\"Key not found\",\"cause\":\"/new\",\"index\":1}")
        .contains("(discovery: size key not found)"));
    assertTrue(refused(SIZE.replace("\"2\"", "\"0\"")).contains("(discovery: size key is bad)"));
    assertTrue(refused("<html>").contains("(discovery: bad discovery endpoint)"));
    assertTrue(refused(SIZE, EMPTY, "{\"errorCode\":105,\"message\":\"Key already exists\",\"cause\":\"/new/a1\","
        + "\"index\":1}").contains("(discovery: found duplicate id)"));
    assertTrue(refused(SIZE, EMPTY, CREATED, BOTH.replace("b=http", "a=http")).contains("duplicate name"));
    assertTrue(refused(SIZE, EMPTY, CREATED, BOTH.replace("b=http", "http")).contains("(discovery: invalid URL)"));
  }
}
