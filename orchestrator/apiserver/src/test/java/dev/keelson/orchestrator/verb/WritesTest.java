package dev.keelson.orchestrator.verb;

import static dev.keelson.orchestrator.verb.TestPipelines.object;
import static dev.keelson.orchestrator.verb.TestPipelines.resource;
import static dev.keelson.orchestrator.verb.TestPipelines.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.verb.Change.Desired;
import org.junit.jupiter.api.Test;

/** What create and update make of metadata, status and versions (spec: Kubernetes' API conventions). */
final class WritesTest {
  private final Resource maps = resource("v1", "configmaps");
  private final Resource deployments = resource("apps/v1", "deployments");
  private final Resource leases = resource("coordination.k8s.io/v1", "leases");
  private final TestPipelines bench = new TestPipelines();

  @Test
  void a_new_object_gets_identity_time_and_version_and_no_status_of_its_clients() {
    var created = bench.create(deployments, "{'metadata':{'name':'d','generation':7,'selfLink':'x'},"
        + "'spec':{'replicas':1},'status':{'replicas':9}}");
    assertEquals(TestPipelines.NOW, Metadata.text(created, "creationTimestamp"));
    assertTrue(Metadata.uid(created).matches("[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}"));
    assertEquals("1", Metadata.resourceVersion(created));
    assertEquals(1, Metadata.generation(created));
    assertEquals("default", Metadata.namespace(created));
    assertFalse(created.has("status"));
    assertEquals("", Metadata.text(created, "selfLink"));
  }

  @Test
  void a_name_is_made_of_a_base_and_five_letters() {
    var created = bench.create(maps, "{'metadata':{'generateName':'gen-'}}");
    assertTrue(Metadata.name(created).matches("gen-[bcdfghjklmnpqrstvwxz2456789]{5}"), Metadata.name(created));
    var other = bench.create(maps, "{'metadata':{'generateName':'" + "x".repeat(80) + "'}}");
    assertEquals(63, Metadata.name(other).length());
  }

  @Test
  void an_object_with_a_version_cannot_be_created() {
    var refusal = assertThrows(
        Refusal.class, () -> bench.create(maps, "{'metadata':{'name':'a','resourceVersion':'4'}}"));
    assertEquals("resourceVersion should not be set on objects to be created", refusal.text());
  }

  @Test
  void an_update_of_a_version_that_was_overtaken_conflicts() {
    var created = bench.create(maps, "{'metadata':{'name':'a'},'data':{'k':'1'}}");
    var version = Metadata.resourceVersion(created);
    bench.update(write(maps, "a", ""), "{'metadata':{'name':'a','namespace':'default'},'data':{'k':'2'}}", false);
    var stale = "{'metadata':{'name':'a','namespace':'default','resourceVersion':'" + version + "'}}";
    var refusal = assertThrows(Refusal.class, () -> bench.update(write(maps, "a", ""), stale, false));
    assertEquals(409, refusal.code());
    assertEquals("Operation cannot be fulfilled on configmaps \"a\": the object has been modified; please apply your"
        + " changes to the latest version and try again", refusal.text());
  }

  @Test
  void an_update_without_a_version_is_tried_again_when_a_rival_was_faster() {
    bench.create(maps, "{'metadata':{'name':'a'},'data':{'k':'1'}}");
    bench.objects.beforeNextWrite(() -> bench.objects.put(
        object("{'metadata':{'name':'a','namespace':'default'},'data':{'rival':'1'}}")));
    var outcome = bench.change(write(maps, "a", ""), old -> {
      var object = old.orElseThrow().deepCopy();
      object.withObjectProperty("data").put("mine", "1");
      Metadata.of(object).remove("resourceVersion");
      return new Desired(object, false);
    });
    assertEquals("{\"rival\":\"1\",\"mine\":\"1\"}", outcome.object().path("data").toString());
  }

  @Test
  void who_is_second_to_create_an_object_by_applying_it_changes_it() {
    bench.objects.beforeNextWrite(() -> bench.objects.put(
        object("{'metadata':{'name':'a','namespace':'default'},'data':{'rival':'1'}}")));
    var outcome = bench.apply(write(maps, "a", ""), old -> {
      var object = old.map(ObjectNode::deepCopy)
          .orElseGet(() -> object("{'metadata':{'name':'a','namespace':'default'}}"));
      object.withObjectProperty("data").put("mine", "1");
      return new Desired(object, false);
    });
    assertEquals("{\"rival\":\"1\",\"mine\":\"1\"}", outcome.object().path("data").toString());
    assertFalse(outcome.created());
  }

  @Test
  void who_replaces_a_version_that_has_gone_does_not_overwrite_what_came_instead() {
    var mine = new Desired(object("{'metadata':{'name':'a','namespace':'default','resourceVersion':'9'}}"), false);
    bench.objects.beforeNextWrite(() -> bench.objects.put(object("{'metadata':{'name':'a','namespace':'default'}}")));
    assertEquals(409, assertThrows(Refusal.class, () -> bench.apply(write(maps, "a", ""), _ -> mine)).code());
  }

  @Test
  void webhooks_change_only_the_part_that_is_written() {
    var meddled = new TestPipelines(review -> {
      var object = review.object().orElseThrow();
      object.withObjectProperty("status").put("replicas", 7);
      object.withObjectProperty("spec").put("paused", true);
      object.withObjectProperty("metadata").putArray("finalizers").add("a/b");
    });
    assertFalse(meddled.create(deployments, "{'metadata':{'name':'d'},'spec':{'replicas':1}}").has("status"));
    var reported = meddled.update(write(deployments, "d", "status"),
        "{'metadata':{'name':'d','namespace':'default'},'status':{'readyReplicas':1}}", false).object();
    assertEquals("{\"replicas\":1,\"paused\":true}", reported.path("spec").toString());
    assertEquals("{\"readyReplicas\":1,\"replicas\":7}", reported.path("status").toString());
    var scaled = meddled.update(write(deployments, "d", ""),
        "{'metadata':{'name':'d','namespace':'default'},'spec':{'replicas':2}}", false).object();
    assertEquals("{\"replicas\":2,\"paused\":true}", scaled.path("spec").toString());
    assertEquals(reported.path("status"), scaled.path("status"));
  }

  @Test
  void an_update_that_changes_nothing_makes_no_version() {
    var created = bench.create(deployments, "{'metadata':{'name':'d'},'spec':{'replicas':1}}");
    var same = "{'metadata':{'name':'d','namespace':'default'},'spec':{'replicas':1}}";
    var outcome = bench.update(write(deployments, "d", ""), same, false);
    assertEquals(Metadata.resourceVersion(created), Metadata.resourceVersion(outcome.object()));
  }

  @Test
  void another_time_in_the_account_of_managers_alone_makes_no_version() {
    var account = "{'metadata':{'name':'a','namespace':'default','managedFields':[{'manager':'%s','operation':'Apply',"
        + "'time':'%s','fieldsV1':{'f:data':{}}}]},'data':{'k':'v'}}";
    var stored = bench.objects.put(object(account.formatted("m", "2026-01-01T00:00:00Z")));
    var again = bench.change(write(maps, "a", ""), _ ->
        new Desired(object(account.formatted("m", "2026-01-01T00:00:01Z")), true));
    assertEquals(stored, again.object());
    var other = bench.change(write(maps, "a", ""), _ ->
        new Desired(object(account.formatted("n", "2026-01-01T00:00:01Z")), true));
    assertEquals("2", Metadata.resourceVersion(other.object()));
  }

  @Test
  void generation_counts_changes_of_the_spec_and_not_of_labels_or_status() {
    bench.create(deployments, "{'metadata':{'name':'d'},'spec':{'replicas':1}}");
    var labelled = bench.update(write(deployments, "d", ""),
        "{'metadata':{'name':'d','namespace':'default','labels':{'a':'b'}},'spec':{'replicas':1}}", false);
    assertEquals(1, Metadata.generation(labelled.object()));
    var scaled = bench.update(write(deployments, "d", ""),
        "{'metadata':{'name':'d','namespace':'default'},'spec':{'replicas':2}}", false);
    assertEquals(2, Metadata.generation(scaled.object()));
    var reported = bench.update(write(deployments, "d", "status"),
        "{'metadata':{'name':'d','namespace':'default'},'spec':{'replicas':9},'status':{'replicas':2}}", false);
    assertEquals(2, Metadata.generation(reported.object()));
    assertEquals(2, reported.object().path("spec").path("replicas").asInt());
    assertEquals(2, reported.object().path("status").path("replicas").asInt());
  }

  @Test
  void who_adds_containers_for_debugging_changes_nothing_else_of_a_pod() {
    var pods = resource("v1", "pods");
    bench.objects.put(object("{'metadata':{'name':'p','namespace':'default'},"
        + "'spec':{'nodeName':'n','containers':[{'name':'c','image':'a'}]},'status':{'phase':'Running'}}"));
    var debugged = bench.update(write(pods, "p", "ephemeralcontainers"),
        "{'metadata':{'name':'p','namespace':'default','labels':{'a':'b'}},'spec':{'nodeName':'other',"
            + "'containers':[{'name':'c','image':'b'}],'ephemeralContainers':[{'name':'e'}]}}", false).object();
    assertEquals(object("{'nodeName':'n','containers':[{'name':'c','image':'a'}],"
        + "'ephemeralContainers':[{'name':'e'}]}"), debugged.path("spec"));
    assertEquals("Running", debugged.path("status").path("phase").asText());
    assertFalse(debugged.path("metadata").has("labels"));
  }

  @Test
  void who_approves_a_certificate_does_not_write_it() {
    var requests = resource("certificates.k8s.io/v1", "certificatesigningrequests");
    bench.objects.put(object("{'metadata':{'name':'r'},'spec':{'signerName':'a/b'},'status':{}}"));
    var approved = bench.update(write(requests, "r", "approval"), "{'metadata':{'name':'r'},"
        + "'status':{'certificate':'eA==','conditions':[{'type':'Approved'}]}}", false).object();
    assertEquals(object("{'conditions':[{'type':'Approved'}]}"), approved.path("status"));
    assertEquals("a/b", approved.path("spec").path("signerName").asText());
  }

  @Test
  void some_kinds_demand_the_version_that_an_update_replaces() {
    bench.create(leases, "{'metadata':{'name':'l'}}");
    var refusal = assertThrows(Refusal.class, () -> bench.update(
        write(leases, "l", ""), "{'metadata':{'name':'l','namespace':'default'},'spec':{}}", true));
    assertEquals("Lease.coordination.k8s.io \"l\" is invalid: metadata.resourceVersion: Invalid value: 0x0: must be"
        + " specified for an update", refusal.text());
  }

  @Test
  void an_update_that_changes_nothing_renews_what_is_stored_in_a_form_of_before() {
    bench.create(maps, "{'metadata':{'name':'a'}}");
    bench.objects.outdate();
    var same = "{'metadata':{'name':'a','namespace':'default'}}";
    assertEquals("2", Metadata.resourceVersion(bench.update(write(maps, "a", ""), same, false).object()));
    assertEquals("2", Metadata.resourceVersion(bench.update(write(maps, "a", ""), same, false).object()));
  }

  @Test
  void an_update_may_create_only_where_that_is_allowed() {
    var json = "{'metadata':{'name':'n','namespace':'default'}}";
    assertEquals(404, assertThrows(
        Refusal.class, () -> bench.update(write(maps, "n", ""), json, false)).code());
    assertTrue(bench.update(write(maps, "n", ""), json, true).created());
  }

  @Test
  void an_update_of_another_object_of_the_same_name_conflicts() {
    bench.create(maps, "{'metadata':{'name':'a'}}");
    var refusal = assertThrows(Refusal.class, () -> bench.update(
        write(maps, "a", ""), "{'metadata':{'name':'a','namespace':'default','uid':'other'}}", false));
    assertEquals(409, refusal.code());
    assertTrue(refusal.text().contains("Precondition failed: UID in precondition: other"), refusal.text());
  }
}
