package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Images that come from outside the machine. */
abstract class RegistryCases {
  private final ThreeNodes nodes;
  private final OutsideRegistry outside;

  RegistryCases(ThreeNodes nodes, OutsideRegistry outside) {
    this.nodes = nodes;
    this.outside = outside;
  }

  @Test
  void an_image_that_the_machine_lacks_comes_from_its_registry() throws Exception {
    var layer = Base64.getMimeDecoder().decode(
        nodes.succeeds("tar -chf - -C $(dirname $(command -v busybox)) busybox | base64"));
    for (var repository : List.of("library/postgres", "private/hub", "private/tool")) {
      outside.publish(repository, layer);
    }
    var secret = "kubectl create secret docker-registry %s --docker-server=%s --docker-username=" + OutsideRegistry.USER
        + " --docker-password=" + OutsideRegistry.PASSWORD;
    nodes.succeeds(secret.formatted("hub", "https://index.docker.io/v1/"));
    nodes.succeeds(secret.formatted("tool", "registry.test"));
    var run = "kubectl run far-%s --restart=Never --image=%s"
        + " --overrides='{\"spec\": {\"imagePullSecrets\": [{\"name\": \"%1$s\"}]}}'";
    nodes.succeeds(String.join(" && ", run.formatted("public", "postgres"), run.formatted("hub", "private/hub"),
        run.formatted("tool", "registry.test/private/tool")));
    nodes.until("this is library/postgres", "kubectl logs far-public");
    nodes.until("this is private/hub", "kubectl logs far-hub");
    nodes.until("this is private/tool", "kubectl logs far-tool");
    assertPullWithoutSecretFails("node1");
    assertPullWithoutSecretFails("node3");
    var node = nodes.succeeds("kubectl get pod far-tool -o jsonpath='{.spec.nodeName}'").strip();
    runTool("near-tool", node, "tool", "Never");
    runTool("near-none", node, "none", "Never");
    nodes.until("this is private/tool", "kubectl logs near-tool");
    nodes.untilContains("ErrImageNeverPull", "kubectl get pod near-none");
    assertEquals(List.of(), outside.requests().stream().filter(asked -> asked.contains("/pause/")).toList(),
        "what the machine has is not asked for outside");
  }

  /** containerd 2 prefers a mirror's "not found", here the local registry's, to the refusal of the image's own. */
  private void assertPullWithoutSecretFails(String node) {
    int refusals = outside.refusals();
    runTool("shut-" + node, node, "none", "Always");
    nodes.untilContains(nodes.runtimeOf(node).startsWith("containerd://1.") ? "pull access denied" : "ErrImagePull",
        "kubectl describe pod shut-" + node);
    assertTrue(outside.refusals() > refusals, "the pull failed before the registry could refuse it");
    nodes.succeeds("kubectl delete pod shut-" + node); // its retries would count for the next node
  }

  private void runTool(String pod, String node, String secret, String pullPolicy) {
    nodes.succeeds("""
        kubectl run %s --restart=Never --image=registry.test/private/tool --image-pull-policy=%s \\
          --overrides='{"spec": {"nodeName": "%s", "imagePullSecrets": [{"name": "%s"}]}}'
        """.formatted(pod, pullPolicy, node, secret));
  }

  /** A real docker-registry in node 3 serves the sample images, with TLS and the password "sesame". */
  @Test
  void registries_yaml_gives_a_mirror_its_login_and_its_authority() {
    nodes.succeeds("""
        set -e
        ./dev node 3 mkdir -p /etc/keelson
        put() { ./dev node 3 sh -c 'printf "%s\\n" "$2" >/etc/keelson/$1' - "$@"; }
        ./dev node 3 openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=mirror \\
          -addext subjectAltName=IP:127.0.0.1 -keyout /etc/keelson/mirror.key -out /etc/keelson/mirror.crt
        put users 'ann:$2b$04$j0l/LWkOKQVkR22F5.ZCDuJZ9xXk.Ir4Od1odoH4Y/5A.ULi/FcWy'
        put mirror.yaml "version: 0.1
        storage: {filesystem: {rootdirectory: $PWD/dist/target/images}}
        auth: {htpasswd: {realm: mirror, path: /etc/keelson/users}}
        http: {addr: '127.0.0.1:5443', tls: {certificate: /etc/keelson/mirror.crt, key: /etc/keelson/mirror.key}}"
        put registries.yaml "mirrors: {private.test: {endpoint: ['https://127.0.0.1:5443/v2/library']}}
        configs: {'127.0.0.1:5443': {auth: {username: ann, password: sesame}, tls: {ca_file: mirror.crt}}}"
        ./dev node 3 setsid -f sh -c 'echo $$ >/run/mirror.pid; exec docker-registry serve /etc/keelson/mirror.yaml' \\
          >$KEELSON_RUN/node3/log/mirror.log 2>&1""");
    try {
      // Its containerd survives this, and has to be restarted for the login.
      nodes.succeeds("./dev node 3 kill -9 $(./dev node 3 pgrep -of 'Main agent')");
      nodes.succeeds("kubectl run mirrored --restart=Never --image=private.test/busybox"
          + " --overrides='{\"spec\": {\"nodeName\": \"node3\"}}' -- echo pulled");
      nodes.until("pulled", "kubectl logs mirrored");
      nodes.untilContains("authorized request", "cat $KEELSON_RUN/node3/log/mirror.log");
      nodes.succeeds("kubectl delete pod mirrored && ! grep sesame $KEELSON_RUN/node3/log/agent.log"
          + " $KEELSON_RUN/node3/lib/keelson-agent/containerd.log");
    } finally {
      nodes.succeeds("./dev node 3 sh -c 'rm /etc/keelson/registries.yaml; kill $(cat /run/mirror.pid)'");
    }
  }

  @Test
  void the_way_to_registries_is_for_nodes_only() {
    // In its node's network, a pod has the address that the proxy listens to.
    nodes.succeeds("kubectl run keyless --image=busybox --restart=Never"
        + " --overrides='{\"spec\": {\"hostNetwork\": true}}' -- sh -c"
        + " \"printf 'CONNECT registry.test:443 HTTP/1.1\\r\\n\\r\\n'"
        + " | nc $KEELSON_NETWORK.0.2 $((KEELSON_PORT_BASE + 3))\"");
    nodes.untilContains("403 only nodes may use this proxy", "kubectl logs keyless");
    var ask = "printf 'CONNECT registry.test:443 HTTP/1.1\\r\\nProxy-Authorization: Basic %s\\r\\n\\r\\n'"
        + " $(printf node:%s $(cat $KEELSON_RUN/registry.key) | base64)"
        + " | ./dev node 1 busybox nc $KEELSON_NETWORK.0.2 $((KEELSON_PORT_BASE + 3))";
    nodes.untilContains("200 connected", ask);
  }
}
