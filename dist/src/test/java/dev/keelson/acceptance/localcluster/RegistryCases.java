package dev.keelson.acceptance.localcluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
        run.formatted("tool", "registry.test/private/tool"), run.formatted("shut", "registry.test/private/tool")));
    nodes.until("this is library/postgres", "kubectl logs far-public");
    nodes.until("this is private/hub", "kubectl logs far-hub");
    nodes.until("this is private/tool", "kubectl logs far-tool");
    nodes.untilContains("pull access denied", "kubectl describe pod far-shut");
    assertEquals(List.of(), outside.requests().stream().filter(asked -> asked.contains("/pause/")).toList(),
        "what the machine has is not asked for outside");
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
