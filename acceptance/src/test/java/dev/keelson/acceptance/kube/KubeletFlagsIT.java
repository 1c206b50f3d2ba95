package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How API server and nodes' agents know each other: the flags {@code --kubelet-*}. */
@Tag("api")
final class KubeletFlagsIT {
  private static final String UNKNOWN =
      "tls: failed to verify certificate: x509: certificate signed by unknown authority";

  @TempDir
  private Path home = Path.of(".");

  @Test
  void each_side_wants_a_certificate_of_the_authority_it_was_reported() throws Exception {
    var ours = TestAuthority.create(home, "ours");
    var theirs = TestAuthority.create(home, "theirs");
    var here = "subjectAltName=IP:127.0.0.1";
    var client = ours.sign("client", "/O=operators/CN=ann", "extendedKeyUsage=clientAuth");
    try (var server = ApiProcess.start("--kubelet-client-certificate=" + client.certificate(),
            "--kubelet-client-key=" + client.key(),
            "--kubelet-certificate-authority=" + ours.identity().certificate());
        var known = new FakeAgent(ours.sign("known", "/CN=known", here), ours);
        var strange = new FakeAgent(theirs.sign("strange", "/CN=strange", here), ours);
        var moved = new FakeAgent(ours.sign("moved", "/CN=moved", "subjectAltName=IP:10.1.2.3"), ours)) {
      var curl = new Curl(server);
      Curl.expect("200", "one\ntwo\n", log(curl, "known", known));
      assertEquals("CN=ann,O=operators", known.caller());
      Curl.expect("500", failure("strange", strange, UNKNOWN), log(curl, "strange", strange));
      Curl.expect("500", failure("moved", moved, "tls: failed to verify certificate: x509: certificate is valid for"
          + " 10.1.2.3, not 127.0.0.1"), log(curl, "moved", moved));
      Curl.expect("500", "error dialing backend: " + UNKNOWN, curl.as("master", "GET",
          "/api/v1/namespaces/default/pods/strange/exec?container=c&command=sh&stdout=1", "", "-H",
          "Connection: Upgrade", "-H", "Upgrade: websocket", "--http1.1"));
    }
  }

  private static String failure(String pod, FakeAgent agent, String reason) {
    return "Get \\\"https://127.0.0.1:%d/containerLogs/default/%s/c\\\": %s".formatted(agent.port(), pod, reason);
  }

  /** Of a pod on a node of its own; both have the same name. */
  private static String log(Curl curl, String name, FakeAgent agent) {
    Curl.expect("201", "", curl.master("POST", "/api/v1/nodes", """
        {"metadata": {"name": "%s"}, "status": {"addresses": [{"type": "InternalIP", "address": "127.0.0.1"}],
         "daemonEndpoints": {"kubeletEndpoint": {"Port": %d}}}}""".formatted(name, agent.port())));
    Curl.expect("201", "", curl.master("POST", "/api/v1/namespaces/default/pods", """
        {"metadata": {"name": "%s"},
         "spec": {"nodeName": "%s", "containers": [{"name": "c", "image": "i"}]}}""".formatted(name, name)));
    return curl.master("GET", "/api/v1/namespaces/default/pods/" + name + "/log", "");
  }

  @Test
  void files_that_are_missing_or_do_not_fit_end_the_start() throws IOException {
    var authority = TestAuthority.create(home, "ca");
    var one = authority.sign("one", "/CN=one", "");
    var other = authority.sign("other", "/CN=other", "");
    refuses("/nowhere.crt: no such file", "--kubelet-client-certificate=" + home.resolve("nowhere.crt"),
        "--kubelet-client-key=" + one.key());
    refuses("tls: private key does not match public key: " + other.key() + ", " + one.certificate(),
        "--kubelet-client-certificate=" + one.certificate(), "--kubelet-client-key=" + other.key());
    refuses("--kubelet-client-certificate and --kubelet-client-key must be specified together",
        "--kubelet-client-certificate=" + one.certificate());
    refuses(one.key() + ": data does not contain any valid RSA or ECDSA certificates",
        "--kubelet-certificate-authority=" + one.key());
  }

  /** Nobody listens where the store should be: these flags are read before. */
  private void refuses(String reason, String... flags) throws IOException {
    var words = new ArrayList<>(List.of("timeout", "180", Program.keelson().toString(), "apiserver",
        "--etcd-servers=http://127.0.0.1:1", "--cert-dir=" + home.resolve("pki")));
    words.addAll(List.of(flags));
    var ended = Command.run(words, Map.of(), home, "");
    assertEquals(1, ended.exit(), ended.output());
    assertTrue(ended.output().contains(reason), ended.output());
    assertTrue(Files.notExists(home.resolve("pki")), "nothing is made before all flags are read");
  }
}
