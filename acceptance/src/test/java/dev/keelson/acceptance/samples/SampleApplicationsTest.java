package dev.keelson.acceptance.samples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.images.build.HostPrograms;
import dev.keelson.images.sample.SampleImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code -Dcoins.manifest=FILE} and {@code -Dshop.manifest=FILE} replace our manifests with the tutorials' own. */
final class SampleApplicationsTest {
  private static final Path COINS = Path.of(System.getProperty("coins.manifest", "../examples/coins/coins.yaml"));
  private static final Path SHOP = Path.of(System.getProperty("shop.manifest", "../examples/shop/shop.yaml"));
  private static final String VALID_CARD = "4242 4242 4242 4242";

  private static UnpackedImages images;

  @TempDir
  private Path directory;
  private LoopbackPods pods;

  @BeforeAll
  static void buildImages(@TempDir Path storage) throws IOException {
    assumeTrue(HostPrograms.run(List.of("unshare", "--net", "--mount", "--pid", "--fork", "true")).status() == 0,
        "needs root, for namespaces");
    assumeTrue(Collections.disjoint(SampleImages.missingPackages(),
        List.of("busybox-static", "perl-base", "redis-server", "redis-tools")), "needs busybox, Perl and Redis");
    images = new UnpackedImages(storage);
  }

  @BeforeEach
  void createNamespaces() throws IOException {
    pods = new LoopbackPods(images, directory);
  }

  @AfterEach
  void stopPods() throws IOException {
    pods.close();
  }

  @Test
  void the_miner_counts_the_hashes_of_all_workers_and_survives_a_restart_of_redis() throws Exception {
    var started = pods.apply(COINS);
    var webui = "http://" + pods.address("webui");
    assertServesPage(webui, "Coin miner");
    assertEquals(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest("keel".getBytes(UTF_8))),
        pods.curl(pods.address("hasher"), "-d", "keel"));
    assertEquals("{\"error\":\"request at most 65536 bytes\"}\n400", pods.curl(pods.address("rng") + "/65537"));
    pods.await("one worker mines", () -> {
      var progress = json(pods.curl(webui + "/json"));
      return progress.path("workers").asInt() == 1 && progress.path("rate").asDouble() > 0;
    });

    var worker = requireNonNull(started.get("worker"));
    assertEquals(0, requireNonNull(started.get("redis")).stop());
    worker.awaitLog("retrying");
    assertTrue(pods.curl(webui + "/json").contains("cannot connect to redis:6379: Connection refused"));
    assertEquals(0, worker.stop());

    var workers = List.of(pods.addPod("worker"), pods.addPod("worker"), pods.addPod("worker"));
    workers.getFirst().awaitLog("cannot connect to redis:6379");
    pods.addPod("redis");
    pods.await("three workers mine", () -> json(pods.curl(webui + "/json")).path("workers").asInt() == 3);
    for (var each : workers) {
      pods.await("the worker has reported a hash", () -> each.log().matches("(?s).* [1-9]\\d* hashes done.*"));
      assertEquals(0, each.stop());
    }
    var logged = workers.stream().flatMap(each -> Pattern.compile("(\\d+) hashes done").matcher(each.log()).results())
        .mapToInt(line -> Integer.parseInt(line.group(1))).sum();
    assertTrue(json(pods.curl(webui + "/json")).path("hashes").asInt() >= logged);
  }

  @Test
  void an_order_passes_through_all_services_of_the_shop() throws Exception {
    var started = pods.apply(SHOP);
    assertServesPage(shopAddress(), "Sock shop");
    assertEquals(8, json(shop("/catalogue")).size());
    assertEquals("{\"error\":\"the cart is empty: add a product first\"}\n400", order(VALID_CARD));
    for (var product : List.of("harbour", "kelp", "harbour", "buoy")) {
      shop("/cart", "-d", "{\"id\": \"" + product + "\"}");
    }
    var cart = "[{\"id\":\"harbour\",\"quantity\":2},{\"id\":\"kelp\",\"quantity\":1}]\n";
    assertEquals(cart, shop("/cart/buoy", "-X", "DELETE"));
    assertEquals("[]\n", pods.curl(shopAddress() + "/cart"), "the cart of another session");

    assertTrue(order("4242 4242 4242 4241").matches("(?s).*card number is invalid.*402"));
    assertEquals(0, requireNonNull(started.get("shipping")).stop());
    assertEquals("{\"error\":\"cannot connect to shipping:80: Connection refused\"}\n503", order(VALID_CARD));
    assertEquals(cart, shop("/cart"));
    assertEquals("[]\n", shop("/orders"));

    pods.addPod("shipping");
    pods.awaitPort(pods.address("shipping"), "80");
    assertEquals(0, requireNonNull(started.get("queue-master")).stop());
    var order = json(order(VALID_CARD));
    assertEquals("queued", order.path("status").asText(), order::toString);
    assertEquals(2 * 1200 + 1650, order.path("total").intValue());
    assertEquals("Zoë \"🧦\"", order.at("/recipient/name").textValue());
    assertEquals("221", order.at("/recipient/address").textValue());
    assertEquals("[]\n", shop("/cart"));

    pods.addPod("queue-master");
    pods.await("the order is shipped", () -> json(shop("/orders")).at("/0/status").asText().equals("shipped"));
    assertEquals(List.of("carts", "catalogue", "user", "payment", "orders", "shipping", "queue-master"),
        json(shop("/orders")).at("/0/steps").findValuesAsText("pod").stream()
            .map(pod -> pod.replaceFirst("-\\d+$", "")).toList());
    assertRejectsBadRequests();
    pods.await("the queue is empty", () -> pods.curl(pods.address("rabbitmq") + ":9090/metrics")
        .contains("rabbitmq_queue_messages{queue=\"shipments\"} 0\n"));
  }

  private void assertRejectsBadRequests() {
    assertEquals("{\"error\":\"the catalogue has no product \\\"hat\\\"\"}\n404",
        shop("/cart", "-d", "{\"id\":\"hat\"}"));
    assertEquals("{\"error\":\"invalid JSON at byte 6\"}\n400", shop("/cart", "-d", "{\"id\":"));
    assertEquals("{\"error\":\"the body must be a JSON object\"}\n400", shop("/cart", "-d", "[1, true, null]"));
    assertEquals("{\"error\":\"invalid JSON: more than 32 levels\"}\n400", shop("/cart", "-d", "[".repeat(99)));
    assertTrue(shop("/orders", "-d", "{\"name\": {}}").matches("(?s).*name.* must be a text.*400"));
    assertTrue(shop("/cart", "-H", "Content-Length: 2000000").endsWith("\n413"));
    assertTrue(shop("/cart", "-X", "PUT").endsWith("\n405"));
    assertTrue(shop("/products.json").endsWith("\n404"));
    assertTrue(pods.curl(pods.address("payment") + "/payments", "-d",
        "{\"card\": \"" + VALID_CARD + "\", \"amount\": 10001}").matches("(?s).*the limit is \\$100.00.*402"));
  }

  @Test
  void stress_uses_the_memory_and_the_cpus_that_it_logs() throws Exception {
    var stress = pods.run("{image: vish/stress, args: [-cpus, '2', -mem-total, 50Mi, -mem-alloc-size=20Mi,"
        + " -mem-alloc-sleep, 1ms]}");
    stress.awaitLog("Allocated");
    var status = Files.readString(Path.of("/proc/" + stress.init().pid() + "/status"));
    var mebibytes = Integer.parseInt(status.replaceFirst("(?s).*RssAnon:\\s*(\\d+).*", "$1")) >> 10;
    assertTrue(mebibytes >= 50 && mebibytes < 60, status);
    assertTrue(status.startsWith("Name:\tstress\n"), status);
    pods.await("two processes use the CPU", () -> stress.init().children()
        .filter(child -> child.info().totalCpuDuration().orElseThrow().toMillis() >= 30).count() == 2);
    assertEquals(0, stress.stop());
    assertLinesMatch(Stream.of(
            "26] Allocating \"50Mi\" memory, in \"20Mi\" chunks, with a 1ms sleep between allocations",
            "39] Spawning a thread to consume CPU", "39] Spawning a thread to consume CPU",
            "29] Allocated \"50Mi\" memory").map(end -> "I\\d{4} [\\d:]{8}\\.\\d{6} {7}1 main.go:" + end),
        stress.log().lines());

    pods.run("{image: vish/stress}").awaitLog("Allocating \"0\" memory, in \"4Ki\" chunks, with a 1ms sleep");
    var mistyped = pods.run("{image: vish/stress, args: [-mem-total, 50MB]}");
    assertEquals(2, mistyped.exitCode());
    assertTrue(mistyped.log().startsWith("invalid value \"50MB\" for flag -mem-total\n"), mistyped.log());
  }

  @Test
  void wget_accepts_a_timeout_in_a_shell() throws Exception {
    var server = pods.run("""
        {image: busybox, args: [sh, -c, 'mkdir -p /w/cgi-bin; cd /w; echo hello >index.html;
          printf "#!/bin/sh\\nsleep 600" >cgi-bin/slow; chmod +x cgi-bin/slow; httpd -f -p 127.0.0.1:8080']}""");
    pods.awaitPort("127.0.0.1", "8080");
    var client = pods.run("""
        {image: busybox, args: [sh, -c, 'page=127.0.0.1:8080; wget -T 60 -qO- $page; wget -qT60 -O - $page;
          echo $page | xargs wget --timeout=60 -qO-; busybox wget -qO- $page; wget -qO OUT $page; cat OUT;
          wget -T 60 -qO- $page/missing; echo $?; wget -T 1 -qO- $page/cgi-bin/slow; echo $?; wget -T soon $page']}""");
    assertEquals(1, client.exitCode(), server::log);
    assertEquals("hello\n".repeat(5) + """
        wget: server returned error: HTTP/1.1 404 Not Found
        1
        wget: download timed out
        1
        wget: invalid timeout 'soon': expected a number of seconds
        """, client.log());
  }

  @Test
  void redis_takes_snapshots_only_if_its_directory_is_writable() throws Exception {
    for (var isReadOnly : List.of(true, false)) {
      var redis = pods.run("{image: redis, securityContext: {readOnlyRootFilesystem: " + isReadOnly + "}}");
      redis.awaitLog("Ready to accept connections");
      assertEquals(0, redis.stop());
      assertEquals(!isReadOnly, redis.log().contains("DB saved on disk"), redis.log());
    }
  }

  @Test
  void a_service_listens_on_all_addresses_and_rejects_unknown_flags() throws Exception {
    pods.run("{image: weaveworksdemos/payment, command: [/app, -port=81]}").awaitLog("stand-in");
    assertEquals("{\"pod\":\"pod-0\",\"status\":\"OK\"}\n", pods.curl("127.0.0.9:81/health"));
    var mistyped = pods.run("{image: weaveworksdemos/payment, command: [/app, -decline=5]}");
    assertTrue(mistyped.exitCode() != 0);
    assertTrue(mistyped.log().contains("the only flag of this stand-in is -port"), mistyped.log());
  }

  /** The page is labelled as a stand-in, and the same server has its style sheet and its script. */
  private void assertServesPage(String server, String title) {
    var page = pods.curl(server);
    assertTrue(page.contains("<title>" + title + "</title>") && page.contains("stand-in"), page);
    var files = Pattern.compile("(?:href|src)=\"(?!data:)([^\"]*)").matcher(page).results().toList();
    assertEquals(2, files.size());
    files.forEach(file -> assertTrue(pods.curl("--head", server + "/" + file.group(1)).startsWith("HTTP/1.1 200 OK")));
  }

  private String shopAddress() {
    return "http://" + pods.address("front-end") + ":8079";
  }

  private String shop(String path, String... options) {
    var cookies = directory.resolve("cookies").toString();
    var arguments = new ArrayList<>(List.of(shopAddress() + path, "--cookie", cookies, "--cookie-jar", cookies));
    arguments.addAll(List.of(options));
    return pods.curl(arguments.toArray(String[]::new));
  }

  private String order(String card) {
    return shop("/orders", "-d",
        "{\"name\": \"Zo\\u00eb \\\"\\ud83e\\udde6\\\"\", \"address\": \"221\", \"card\": \"" + card + "\"}");
  }

  private static JsonNode json(String text) throws IOException {
    return new ObjectMapper().readTree(text);
  }
}
