package dev.keelson.acceptance.differential.kube;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.acceptance.cluster.Upstream;
import dev.keelson.acceptance.kube.ApiProcess;
import dev.keelson.serving.lifecycle.Closer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Keelson issues for programs to parse has the bytes of Kubernetes 1.34.3, except for times, ids and keys. */
@Tag("api")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class IssuedIT {
  private static final String NAMESPACE = "/api/v1/namespaces/issued";
  private static final String AGGREGATED = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
  private static final String UUID_4 =
      "\\p{XDigit}{8}-\\p{XDigit}{4}-4\\p{XDigit}{3}-[89ab]\\p{XDigit}{3}-\\p{XDigit}{12}";
  private static final String ADDRESS = "[\\d.]{7,}:\\d+";
  private static final Pattern DATA = Pattern.compile("(?<=-data: )\\S+");

  private final Closer parts = new Closer();
  private ApiProcess server;
  private Player keelson;
  private Player real;

  private interface Reading {
    String of(Player server) throws IOException, InterruptedException;
  }

  @BeforeAll
  void start() throws IOException, GeneralSecurityException, InterruptedException {
    assumeTrue(KubeApiServer.program().isPresent(), Upstream.MISSING);
    real = parts.add(new KubeApiServer()).player();
    server = parts.add(ApiProcess.start(Stream.concat(KubeApiServer.FLAGS.stream(),
        Stream.of("--emulated-version=1.34", "--list-removed-versions=false")).toArray(String[]::new)));
    keelson = parts.add(new Player(server.url(), server.authority()));
    for (var player : List.of(real, keelson)) {
      create(player, "/api/v1/namespaces", "{'metadata':{'name':'issued'}}");
      create(player, NAMESPACE + "/serviceaccounts", "{'metadata':{'name':'app'}}");
      create(player, NAMESPACE + "/secrets", "{'metadata':{'name':'s'}}");
      create(player, "/api/v1/nodes", "{'metadata':{'name':'n'}}");
      create(player, NAMESPACE + "/pods", "{'metadata':{'name':'p'},"
          + "'spec':{'nodeName':'n','serviceAccountName':'app','containers':[{'name':'c','image':'i'}]}}");
    }
  }

  @AfterAll
  void stop() {
    parts.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "{}", "{'audiences':['vault']}", "{'audiences':['b','a']}",
      "{'boundObjectRef':{'apiVersion':'v1','kind':'Secret','name':'s'}}",
      "{'boundObjectRef':{'apiVersion':'v1','kind':'Node','name':'n'}}",
      "{'boundObjectRef':{'apiVersion':'v1','kind':'Pod','name':'p'},'expirationSeconds':3607}"})
  void tokens(String spec) throws Exception {
    assertAlike(player -> {
      var request = create(player, NAMESPACE + "/serviceaccounts/app/token", "{'spec':" + spec + "}");
      return Stream.of(request.at("/status/token").asText().split("\\.")).limit(2)
          .map(part -> new String(Base64.getUrlDecoder().decode(part), UTF_8)).collect(Collectors.joining("."))
          .replaceAll(UUID_4, "UUID").replaceAll(":\\d{10}\\b", ":TIME");
    });
  }

  @Test
  void the_documents_for_verifying_tokens() throws Exception {
    assertAlike(player -> text(player, "/.well-known/openid-configuration").replaceAll(ADDRESS, "HOST"));
    assertEquals(Json.parse(real.raw("/openid/v1/jwks", "*/*", "").body()),
        Json.parse(keelson.raw("/openid/v1/jwks", "*/*", "").body()));
  }

  /** Keelson serves the metrics itself, and stores some kinds in another version. */
  @Test
  void discovery() throws Exception {
    assertAlike(player -> text(player, "/apis").replaceFirst(",\\{\"name\":\"metrics.k8s.io\".*}}(?=]})", ""));
    assertAlike(player -> text(player, "/api").replaceAll(ADDRESS, "HOST"));
    assertAlike(player -> text(player, "/api/v1"));
    for (var group : real.get("/apis").body().path("groups")) {
      assertAlike(player -> text(player, "/apis/" + group.path("name").asText()));
      for (var version : group.path("versions").findValuesAsText("groupVersion")) {
        assertAlike(player -> text(player, "/apis/" + version)
            .replaceAll("(?<=storageVersionHash\":\")[^\"]*", ""));
      }
    }
  }

  /** Kubernetes leaves the group and version of most kinds empty, and clients fill in what Keelson writes. */
  @ParameterizedTest
  @ValueSource(strings = {"/api", "/apis"})
  void aggregated_discovery(String path) throws Exception {
    assertAlike(player -> player.raw(path, AGGREGATED, "").body()
        .replaceFirst(",\\{\"metadata\":\\{\"name\":\"metrics.k8s.io\".*(?=]}\n)", "")
        .replaceAll("(?<=\"responseKind\":\\{)\"group\":\"[^\"]*\",\"version\":\"[^\"]*\",", "")
        .replace("},{", "},\n{"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      /api/v1/namespaces/issued/secrets/s          | application/json
      /api/v1/namespaces/issued/secrets/s?pretty=1 | application/json
      /api/v1/namespaces/issued/secrets/s          | application/yaml
      /api/v1/namespaces/issued/secrets/s          | application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1
      /api/v1/namespaces/issued/secrets            | application/json
      /api/v1/namespaces/issued/secrets/none       | application/json
      /apis/extensions/v1beta1                     | application/json
      /none                                        | application/json
      /healthz                                     | */*
      """)
  void the_framing_of_responses(String target, String accept) throws Exception {
    assertAlike(player -> {
      var response = player.raw(target, accept, "");
      return (response.statusCode() + " " + response.headers().allValues("Content-Type") + "\n" + response.body())
          .replaceAll(UUID_4, "UUID").replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:]+Z", "TIME")
          .replaceAll("(resourceVersion\"?: ?\")\\d+", "$1");
    });
  }

  /** The authority's key is ECDSA, which clients only verify. */
  @Test
  void the_kubeconfig_and_its_certificate(@TempDir Path home) throws Exception {
    kubeadm(home, "certs", "ca");
    kubeadm(home, "kubeconfig", "super-admin", "--kubeconfig-dir=" + home, "--apiserver-advertise-address=192.0.2.1");
    var expected = Files.readString(home.resolve("super-admin.conf")).replace("-super-admin", "-admin");
    var actual = Files.readString(server.kubeconfig()).replace("preferences: {}\n", "");

    assertEquals(outline(expected), outline(actual));
    assertEquals(clientCertificate(expected).replace("-super-admin", "-admin"), clientCertificate(actual));
  }

  /** With the first line of each PEM file. */
  private static String outline(String kubeconfig) {
    return DATA.matcher(kubeconfig.replaceFirst("https://\\S+", "URL")).replaceAll(data -> Matcher.quoteReplacement(
        new String(Base64.getDecoder().decode(data.group()), UTF_8).lines().findFirst().orElseThrow()));
  }

  private static String clientCertificate(String kubeconfig) throws GeneralSecurityException {
    var pem = Base64.getDecoder().decode(DATA.matcher(kubeconfig).results().toList().get(1).group());
    var parsed = (X509Certificate) CertificateFactory.getInstance("X.509")
        .generateCertificate(new ByteArrayInputStream(pem));
    return List.of(parsed.getSubjectX500Principal(), parsed.getIssuerX500Principal(),
        parsed.getPublicKey().getAlgorithm(), Arrays.toString(parsed.getKeyUsage()), parsed.getExtendedKeyUsage(),
        new TreeSet<>(parsed.getCriticalExtensionOIDs()), new TreeSet<>(parsed.getNonCriticalExtensionOIDs()))
        .toString();
  }

  private static void kubeadm(Path home, String... phase) throws IOException, InterruptedException {
    var words = Stream.of(List.of(Upstream.program("kubeadm").orElseThrow().toString(), "init", "phase"),
        List.of(phase), List.of("--cert-dir=" + home, "--kubernetes-version=v1.34.3")).flatMap(List::stream).toList();
    var process = new ProcessBuilder(words).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
  }

  private void assertAlike(Reading reading) throws IOException, InterruptedException {
    assertEquals(reading.of(real), reading.of(keelson));
  }

  private static String text(Player player, String path) throws IOException, InterruptedException {
    return player.raw(path, Request.JSON, "").body();
  }

  /** The object has single quotes for double ones. */
  private static JsonNode create(Player player, String path, String object) throws IOException, InterruptedException {
    var response = player.raw(path, Request.JSON, object.replace('\'', '"'));
    assertEquals(201, response.statusCode(), response::body);
    return Json.parse(response.body());
  }
}
