package dev.keelson.orchestrator.admission.plugin.node;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.admission.FakeLookup;
import dev.keelson.orchestrator.admission.PermissionCheck;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.admission.Reviews;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.user.User;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeRestrictionTest {
  private static final String OWNER =
      "{'apiVersion':'v1','kind':'Node','name':'w1','uid':'u1','controller':true}";
  private static final String LOCAL_CLASS = "{'metadata':{'name':'local','annotations':"
      + "{'storageclass.kubernetes.io/is-default-class':'true'}},'provisioner':'local.keelson.dev',"
      + "'volumeBindingMode':'WaitForFirstConsumer','reclaimPolicy':'Delete'}";
  private static final PermissionCheck PERMISSION = (_, verb, _, resource, namespace, name) ->
      String.join(" ", verb, resource, namespace, name).equals("request-serviceaccounts-token-audience granted n sa");

  private final NodeRestriction plugin = new NodeRestriction(new FakeLookup()
      .with("", "nodes", "{'metadata':{'name':'w1','uid':'u1'}}")
      .with("", "nodes", "{'metadata':{'name':'w2'},'spec':{'podCIDRs':['10.1.2.0/24','fd00:2::/64']}}")
      .with("", "pods", "{'metadata':{'namespace':'n','name':'mine','uid':'p1'},'spec':{'nodeName':'w1'}}")
      .with("", "persistentvolumeclaims", "{'metadata':{'namespace':'n','name':'mine','uid':'c1',"
          + "'annotations':{'volume.kubernetes.io/selected-node':'w1'}}}")
      .with("", "persistentvolumeclaims", "{'metadata':{'namespace':'n','name':'other',"
          + "'annotations':{'volume.kubernetes.io/selected-node':'w2'}}}")
      .with("", "pods", "{'metadata':{'namespace':'n','name':'other','uid':'p2'},'spec':{'nodeName':'w2'}}"),
      PERMISSION, Release.LATEST);

  private static Reviews node(String version, String path) {
    return Reviews.of(version, path).by(new User("system:node:w1", "", List.of("system:nodes"), Map.of()));
  }

  private String refused(Review review) {
    return assertThrows(Refusal.class, () -> plugin.mutate(review)).text();
  }

  private static String mirror(String owner, String spec) {
    return "{'metadata':{'namespace':'n','name':'p','annotations':{'kubernetes.io/config.mirror':'1'},"
        + "'ownerReferences':[" + owner + "]},'spec':{" + spec + "}}";
  }

  private static String pod(String name, String node, String labels) {
    return "{'metadata':{'namespace':'n','name':'%s','labels':{%s}},'spec':{'nodeName':'%s'},'status':{}}"
        .formatted(name, labels, node);
  }

  @Test
  void others_are_not_restricted() {
    assertDoesNotThrow(() -> plugin.mutate(Reviews.of("v1", "nodes").delete("{'metadata':{'name':'w2'}}")));
    var nameless = Reviews.of("v1", "nodes").by(new User("system:node:", "", List.of("system:nodes"), Map.of()));
    assertEquals("nodes \"w2\" is forbidden: could not determine node from user \"system:node:\"",
        refused(nameless.delete("{'metadata':{'name':'w2'}}")));
  }

  @Test
  void a_mirror_pod_of_its_own_may_be_created() {
    assertDoesNotThrow(() -> plugin.mutate(node("v1", "pods").create(mirror(OWNER, "'nodeName':'w1'"))));
    assertEquals("pods \"p\" is forbidden: pod does not have \"kubernetes.io/config.mirror\" annotation, node \"w1\""
        + " can only create mirror pods", refused(node("v1", "pods").create(pod("p", "w1", ""))));
  }

  @ParameterizedTest
  @ValueSource(strings = {
    "nodeName|w2||can only create pods with spec.nodeName set to itself",
    "nodeName|w1|{},{}|can only create pods with a single owner reference set to itself",
    "nodeName|w1||can only create pods with an owner reference set to itself",
    "nodeName|w1|{'apiVersion':'v1','kind':'Node','name':'w1'}|can only create pods with a controller owner reference"
        + " set to itself",
    "nodeName|w1|{'apiVersion':'v1','kind':'Node','name':'w1','controller':true,'blockOwnerDeletion':true}|must not set"
        + " blockOwnerDeletion on an owner reference"})
  void a_mirror_pod_belongs_to_its_node(String row) {
    var columns = row.split("\\|", 4);
    assertEquals("pods \"p\" is forbidden: node \"w1\" " + columns[3],
        refused(node("v1", "pods").create(mirror(columns[2], "'nodeName':'" + columns[1] + "'"))));
  }

  @Test
  void a_mirror_pod_belongs_to_the_node_that_is_there_now() {
    assertEquals("pods \"p\" is forbidden: node w1 UID mismatch: expected u0 got u1",
        refused(node("v1", "pods").create(mirror(OWNER.replace("u1", "u0"), "'nodeName':'w1'"))));
  }

  @ParameterizedTest
  @ValueSource(strings = {
    "'serviceAccountName':'x'|a service account",
    "'volumes':[{'name':'v','secret':{'secretName':'s'}}]|secrets",
    "'containers':[{'envFrom':[{'secretRef':{'name':'s'}}]}]|secrets",
    "'imagePullSecrets':[{'name':'s'}]|secrets",
    "'volumes':[{'csi':{'driver':'d'}}]|csidrivers (via CSI volumes)",
    "'volumes':[{'ephemeral':{}}]|persistentvolumeclaims (via ephemeral volumes)",
    "'initContainers':[{'env':[{'valueFrom':{'configMapKeyRef':{'name':'c'}}}]}]|configmaps",
    "'volumes':[{'projected':{'sources':[{'clusterTrustBundle':{}}]}}]|clustertrustbundles",
    "'volumes':[{'persistentVolumeClaim':{'claimName':'c'}}]|persistentvolumeclaims"})
  void a_mirror_pod_names_no_other_objects(String row) {
    var columns = row.split("\\|", 2);
    assertEquals("pods \"p\" is forbidden: node \"w1\" can not create pods that reference " + columns[1],
        refused(node("v1", "pods").create(mirror(OWNER, "'nodeName':'w1'," + columns[0]))));
  }

  @Test
  void a_node_reports_on_its_own_pods() {
    var status = node("v1", "pods/status");
    assertDoesNotThrow(() -> plugin.mutate(status.update(pod("mine", "w1", ""), pod("mine", "w1", ""))));
    assertEquals("pods \"other\" is forbidden: node \"w1\" can only update pod status for pods with spec.nodeName set"
        + " to itself", refused(status.update(pod("other", "w2", ""), pod("other", "w2", ""))));
    assertEquals("pods \"mine\" is forbidden: node \"w1\" cannot update labels through pod status",
        refused(status.update(pod("mine", "w1", ""), pod("mine", "w1", "'a':'b'"))));
    assertEquals("pods \"mine\" is forbidden: unexpected operation \"UPDATE\", node \"w1\" can only create and delete"
        + " mirror pods", refused(node("v1", "pods").update(pod("mine", "w1", ""), pod("mine", "w1", ""))));
  }

  @Test
  void a_node_ends_its_own_pods() {
    assertDoesNotThrow(() -> plugin.mutate(node("v1", "pods").delete(pod("mine", "w1", ""))));
    assertEquals("pods \"other\" is forbidden: node \"w1\" can only delete pods with spec.nodeName set to itself",
        refused(node("v1", "pods").delete(pod("other", "w2", ""))));
    assertEquals("pods \"other\" is forbidden: node w1 can only evict pods with spec.nodeName set to itself",
        refused(node("v1", "pods/eviction").create(pod("other", "", ""))));
    assertEquals("pods \"gone\" not found", refused(node("v1", "pods/eviction").create(pod("gone", "", ""))));
    assertEquals("pods \"mine\" is forbidden: unexpected pod subresource \"binding\", only 'status' and 'eviction' are"
        + " allowed", refused(node("v1", "pods/binding").create(pod("mine", "", ""))));
  }

  @Test
  void a_node_writes_about_itself() {
    var nodes = node("v1", "nodes");
    assertDoesNotThrow(() -> plugin.mutate(nodes.create("{'metadata':{'name':'w1','labels':{"
        + "'kubernetes.io/hostname':'w1','node.kubernetes.io/x':'y','mine':'1'}}}")));
    assertEquals("nodes \"w2\" is forbidden: node \"w1\" is not allowed to modify node \"w2\"",
        refused(nodes.create("{'metadata':{'name':'w2'}}")));
    assertEquals("nodes \"w1\" is forbidden: node \"w1\" is not allowed to set the following labels:"
        + " a.node-restriction.kubernetes.io/x, node-role.kubernetes.io/master", refused(nodes.create(
            "{'metadata':{'name':'w1','labels':{'node-role.kubernetes.io/master':'',"
                + "'a.node-restriction.kubernetes.io/x':''}}}")));
    assertEquals("nodes \"w1\" is forbidden: node \"w1\" is not allowed to modify taints", refused(nodes.update(
        "{'metadata':{'name':'w1'},'spec':{'taints':[{'key':'a'}]}}", "{'metadata':{'name':'w1'},'spec':{}}")));
    assertEquals("nodes \"w1\" is forbidden: node \"w1\" is not allowed to modify ownerReferences", refused(
        nodes.update("{'metadata':{'name':'w1','ownerReferences':[{'name':'gone'}]}}", "{'metadata':{'name':'w1'}}")));
    assertDoesNotThrow(() -> plugin.mutate(
        nodes.update("{'metadata':{'name':'w1','ownerReferences':[]}}", "{'metadata':{'name':'w1'}}")));
    assertEquals("nodes \"w1\" is forbidden: is not allowed to modify labels: k8s.io/x", refused(nodes.update(
        "{'metadata':{'name':'w1','labels':{'k8s.io/x':'1'}}}", "{'metadata':{'name':'w1'}}")));
  }

  @Test
  void a_node_renews_its_own_lease() {
    var leases = node("coordination.k8s.io/v1", "leases");
    assertDoesNotThrow(() ->
        plugin.mutate(leases.create("{'metadata':{'namespace':'kube-node-lease','name':'w1'}}")));
    assertEquals("leases.coordination.k8s.io \"w2\" is forbidden: can only access node lease with the same name as the"
        + " requesting node", refused(leases.create("{'metadata':{'namespace':'kube-node-lease','name':'w2'}}")));
    assertEquals("leases.coordination.k8s.io \"w1\" is forbidden: can only access leases in the \"kube-node-lease\""
        + " system namespace", refused(leases.create("{'metadata':{'namespace':'n','name':'w1'}}")));
  }

  @Test
  void a_node_gets_tokens_for_its_own_pods() {
    var tokens = node("v1", "serviceaccounts/token");
    assertDoesNotThrow(() -> plugin.mutate(tokens.create(token("Pod", "mine", "p1"))));
    assertEquals("serviceaccounts \"sa\" is forbidden: node requested token not bound to a pod",
        refused(tokens.create(token("Secret", "mine", "p1"))));
    assertEquals("serviceaccounts \"sa\" is forbidden: node requested token with a pod binding without a uid",
        refused(tokens.create(token("Pod", "mine", ""))));
    assertEquals("serviceaccounts \"sa\" is forbidden: the UID in the bound object reference (p9) does not match the"
        + " UID in record. The object might have been deleted and then recreated",
        refused(tokens.create(token("Pod", "mine", "p9"))));
    assertEquals("serviceaccounts \"sa\" is forbidden: node requested token bound to a pod scheduled on a different"
        + " node", refused(tokens.create(token("Pod", "other", "p2"))));
  }

  @Test
  void a_node_gets_tokens_only_for_the_audiences_of_a_pods_volumes_since_1_33() {
    var lookup = new FakeLookup()
        .with("", "pods", "{'metadata':{'namespace':'n','name':'p','uid':'p1'},'spec':{'nodeName':'w1','volumes':["
            + "{'projected':{'sources':[{'serviceAccountToken':{'audience':'projected'}}]}},"
            + "{'csi':{'driver':'inline'}},{'name':'v','ephemeral':{}},{'azureFile':{}},"
            + "{'persistentVolumeClaim':{'claimName':'missing'}}]}}")
        .with("", "persistentvolumeclaims", "{'metadata':{'namespace':'n','name':'p-v'},'spec':{'volumeName':'v'}}")
        .with("", "persistentvolumes", "{'metadata':{'name':'v'},'spec':{'csi':{'driver':'claimed'}}}");
    for (var driver : List.of("inline", "claimed", "file.csi.azure.com", "unused")) {
      lookup = lookup.with("storage.k8s.io", "csidrivers",
          "{'metadata':{'name':'%s'},'spec':{'tokenRequests':[{'audience':'%s'}]}}".formatted(driver, driver));
    }
    var current = new NodeRestriction(lookup, PERMISSION, Release.LATEST);
    Function<String, Review> request = audience -> node("v1", "serviceaccounts/token")
        .create(token("Pod", "p", "p1").replace("'spec':{", "'spec':{'audiences':['" + audience + "'],"));

    List.of("projected", "inline", "claimed", "file.csi.azure.com", "granted")
        .forEach(audience -> assertDoesNotThrow(() -> current.mutate(request.apply(audience)), audience));
    assertEquals("serviceaccounts \"sa\" is forbidden: audience \"unused\" not found in pod spec volume, system:node:w1"
        + " is not authorized to request tokens for this audience",
        assertThrows(Refusal.class, () -> current.mutate(request.apply("unused"))).text());
    assertThrows(Refusal.class, () -> current.mutate(request.apply("inline','unused")));
    new NodeRestriction(lookup, PERMISSION, Release.V1_32).mutate(request.apply("unused"));
  }

  @Test
  void a_node_gets_tokens_of_the_account_of_agents() {
    var tokens = node("v1", "serviceaccounts/token");
    var agents = "{'metadata':{'namespace':'%s','name':'keelson-node'},'spec':{}}";
    assertDoesNotThrow(() -> plugin.mutate(tokens.create(agents.formatted("kube-system"))));
    assertEquals("serviceaccounts \"keelson-node\" is forbidden: node requested token not bound to a pod",
        refused(tokens.create(agents.formatted("n"))));
    assertEquals("serviceaccounts \"keelson-node\" is forbidden: node requested token of \"keelson-node\" for more"
        + " than a day", refused(tokens.create(agents.formatted("kube-system").replace("{}",
            "{'expirationSeconds':86401}"))));
  }

  @Test
  void a_token_of_the_agents_is_for_the_api_only_and_bound_to_its_node() {
    var tokens = node("v1", "serviceaccounts/token");
    var agents = "{'metadata':{'namespace':'kube-system','name':'keelson-node'},'spec':{%s}}";
    assertTrue(refused(tokens.create(agents.replace("%s", "'audiences':['vault']"))).contains("with audiences"));
    assertTrue(refused(tokens.create(agents.replace("%s", "'boundObjectRef':{'kind':'Node','name':'w2'}")))
        .contains("bound to an object other than its own Node"));

    var registered = tokens.create(agents.replace("%s", ""));
    plugin.mutate(registered);
    assertEquals("w1", registered.object().orElseThrow().at("/spec/boundObjectRef/name").asText());

    var unregistered = tokens.by(new User("system:node:w3", "", List.of("system:nodes"), Map.of()))
        .create(agents.replace("%s", "'expirationSeconds':86400"));
    plugin.mutate(unregistered);
    assertEquals(600, unregistered.object().orElseThrow().at("/spec/expirationSeconds").asInt());
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.1.2.0/24", "10.1.2.128/25", "10.0.0.0/8", "10.1.2.9/024", "fd00:2::/80"})
  void a_node_cannot_take_the_pod_range_of_another(String range) {
    var claiming = "{'metadata':{'name':'w1'},'spec':{'podCIDRs':['" + range + "']}}";
    var nodes = node("v1", "nodes");

    assertTrue(refused(nodes.create(claiming)).endsWith("of node \"w2\""));
    assertTrue(refused(nodes.update("{'metadata':{'name':'w1'}}", claiming)).endsWith("of node \"w2\""));
    assertDoesNotThrow(() -> plugin.mutate(nodes.update(claiming, claiming)));
    assertDoesNotThrow(() -> plugin.mutate(nodes.create(claiming.replace(range, "10.1.3.0/24"))));
  }

  private static String token(String kind, String name, String uid) {
    return "{'metadata':{'namespace':'n','name':'sa'},'spec':{'boundObjectRef':{'apiVersion':'v1','kind':'%s',"
        .formatted(kind) + "'name':'%s','uid':'%s'}}}".formatted(name, uid);
  }

  private static String volume(String node, String claim) {
    return "{'metadata':{'name':'v'},'spec':{'local':{'path':'/d'},'claimRef':{'namespace':'n','name':'" + claim
        + "'},'nodeAffinity':{'required':{'nodeSelectorTerms':[{'matchExpressions':[{'key':'kubernetes.io/hostname',"
        + "'operator':'In','values':['" + node + "']}]}]}}}}";
  }

  @Test
  void a_node_makes_volumes_of_its_own_for_claims_that_were_sent_to_it() {
    var volumes = node("v1", "persistentvolumes");
    var named = volume("w1", "mine").replace("'v'", "'pvc-c1'");
    assertDoesNotThrow(() -> plugin.mutate(volumes.create(named)));
    assertTrue(refused(volumes.create(volume("w1", "mine"))).endsWith("the volume of this claim \"pvc-c1\""));
    var annotated = named.replace("'pvc-c1'", "'pvc-c1','annotations':{'keelson.dev/transfer':'{}'}");
    assertTrue(refused(volumes.create(annotated)).endsWith("cannot set the annotation keelson.dev/transfer"));
    assertDoesNotThrow(() -> plugin.mutate(volumes.delete(volume("w1", "gone"))));
    assertEquals("persistentvolumes \"v\" is forbidden: node \"w1\" can only create volumes for claims scheduled to"
        + " it", refused(volumes.create(volume("w1", "other"))));
    var others = "persistentvolumes \"v\" is forbidden: node \"w1\" can only manage local volumes that are pinned"
        + " to itself";
    assertEquals(others, refused(volumes.create(volume("w2", "mine"))));
    assertEquals(others, refused(volumes.delete(volume("w2", "other"))));
    assertEquals(others, refused(volumes.create(volume("w1", "mine").replace("'local'", "'hostPath'"))));
  }

  @Test
  void a_node_makes_the_storage_class_of_such_volumes_and_no_other() {
    var classes = node("storage.k8s.io/v1", "storageclasses");
    assertDoesNotThrow(() -> plugin.mutate(classes.create(LOCAL_CLASS)));
    for (var other : List.of(
        LOCAL_CLASS.replace("'local'", "'fast'"),
        LOCAL_CLASS.replace("local.keelson.dev", "x"),
        LOCAL_CLASS.replace("Delete", "Retain"),
        LOCAL_CLASS.replace("WaitForFirstConsumer", "Immediate"),
        LOCAL_CLASS.replace("storageclass.", "storageclass.beta."),
        LOCAL_CLASS.replace("'name'", "'finalizers':['a/b'],'name'"),
        LOCAL_CLASS.replace("'provisioner'", "'allowedTopologies':[{}],'provisioner'"))) {
      assertEquals("node \"w1\" can only create the storage class \"local\" of local.keelson.dev, as its agent does",
          refused(classes.create(other)).replaceFirst(".* is forbidden: ", ""));
    }
  }

  @Test
  void a_mirror_pod_may_have_a_csi_volume_before_1_34() {
    var earlier = new NodeRestriction(
        new FakeLookup().with("", "nodes", "{'metadata':{'name':'w1','uid':'u1'}}"), PERMISSION, Release.V1_33);
    var pod = mirror(OWNER, "'nodeName':'w1','volumes':[{'csi':{'driver':'d'}}]");
    assertDoesNotThrow(() -> earlier.mutate(node("v1", "pods").create(pod)));
  }

  @Test
  void a_node_does_not_replace_the_default_storage_class() {
    var classes = node("storage.k8s.io/v1", "storageclasses");
    var beside = new NodeRestriction(
        new FakeLookup().with("storage.k8s.io", "storageclasses", LOCAL_CLASS.replace("'local'", "'fast'")),
        PERMISSION, Release.LATEST);
    assertDoesNotThrow(() -> beside.mutate(classes.create(LOCAL_CLASS.replace("true", "false"))));
    assertEquals("storageclasses.storage.k8s.io \"local\" is forbidden: node \"w1\" cannot create a default storage"
        + " class because one already exists",
        assertThrows(Refusal.class, () -> beside.mutate(classes.create(LOCAL_CLASS))).text());
  }

  @Test
  void a_node_says_how_large_a_volume_is() {
    var claim = "{'metadata':{'namespace':'n','name':'c'},'spec':{},'status':{'capacity':{'storage':'1Gi'}}}";
    assertDoesNotThrow(() -> plugin.mutate(
        node("v1", "persistentvolumeclaims/status").update(claim, claim.replace("1Gi", "2Gi"))));
    assertEquals("persistentvolumeclaims \"c\" is forbidden: node \"w1\" is not allowed to update fields other than"
        + " status.capacity and status.conditions", refused(node("v1", "persistentvolumeclaims/status")
            .update(claim, claim.replace("'capacity'", "'phase':'Lost','capacity'"))));
    assertEquals("persistentvolumeclaims \"c\" is forbidden: may only update PVC status",
        refused(node("v1", "persistentvolumeclaims").delete(claim)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"kubernetes.io/kubelet-serving", "kubernetes.io/kube-apiserver-client-kubelet"})
  void a_node_requests_certificates_only_in_its_own_name(String signer) {
    plugin.mutate(signingRequest(signer, "w1"));
    assertTrue(refused(signingRequest(signer, "w2")).endsWith("CN=system:node:w1"));
    plugin.mutate(signingRequest("example.com/other", "w2"));
  }

  private static Review signingRequest(String signer, String name) {
    var pem = NodeCredentials.createCsr(name).pem().getBytes(StandardCharsets.US_ASCII);
    return node("certificates.k8s.io/v1", "certificatesigningrequests")
        .create("{'spec':{'signerName':'" + signer + "','request':'" + Base64.getEncoder().encodeToString(pem) + "'}}");
  }
}
