package dev.keelson.orchestrator.admission.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.admission.FakeLookup;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.admission.Reviews;
import dev.keelson.orchestrator.admission.plugin.node.NodeRestriction;
import dev.keelson.orchestrator.admission.quota.ResourceQuotas;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.authz.Authorizer;
import dev.keelson.orchestrator.authz.Decision;
import dev.keelson.orchestrator.authz.UserRules;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.user.User;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Admission of claims and slices. */
final class DeviceAccessTest {
  private static final String VERSION = "resource.k8s.io/v1";
  private static final String ALLOCATION = "'allocation':{'devices':{'results':[{'driver':'d','device':'x'}]},"
      + "'nodeSelector':{'nodeSelectorTerms':[{'matchFields':[{'operator':'In','values':['north']}]}]}}";
  private static final String REPORT = ",'devices':[{'driver':'d','device':'x'}]";

  private final Set<String> permitted = new HashSet<>();
  private final FakeLookup lookup = new FakeLookup().with("", "namespaces", "{'metadata':{'name':'n'}}");
  private final Reviews claims = Reviews.of(VERSION, "resourceclaims");
  private final Reviews slices = Reviews.of(VERSION, "resourceslices");
  private final Authorizer authorizer = new Authorizer() {
    @Override
    public Decision decide(Attributes wanted) {
      return permitted.contains(wanted.verb() + " " + wanted.resourceAndSub() + " " + wanted.name())
          ? Decision.allow("") : Decision.noOpinion();
    }

    @Override
    public UserRules rules(User user, String namespace) {
      return UserRules.unknown("");
    }
  };

  private static String claim(String fields) {
    return "{'metadata':{'namespace':'n','name':'c'}," + fields + "}";
  }

  private static Review status(String node, String old, String status) {
    var user = new User("system:serviceaccount:n:driver", "", List.of(),
        Map.of("authentication.kubernetes.io/node-name", List.of(node)));
    return Reviews.of(VERSION, "resourceclaims/status").by(user)
        .update(claim("'status':{" + old + "}"), claim("'status':{" + status + "}"));
  }

  private void admit(Review review) {
    new DeviceAccess(lookup, authorizer, Release.LATEST).check(review);
  }

  private void assertRefused(String phrase, Review review) {
    var text = assertThrows(Refusal.class, () -> admit(review)).text();
    assertTrue(text.contains(phrase), text);
  }

  @Test
  void admin_access_needs_the_label_of_the_namespace() {
    permitted.add("update resourceclaims/binding ");
    var spec = "'spec':{'devices':{'requests':[{'exactly':{'adminAccess':true}}]}}";
    var reviews = List.of(claims.create(claim(spec)),
        Reviews.of(VERSION, "resourceclaimtemplates").create(claim("'spec':{" + spec + "}")),
        status("north", "", "'allocation':{'devices':{'results':[{'adminAccess':true}]}}"));
    reviews.forEach(review -> assertRefused("[0].adminAccess: Forbidden: admin access to devices requires", review));
    lookup.with("", "namespaces", "{'metadata':{'name':'n','labels':{'resource.kubernetes.io/admin-access':'true'}}}");
    reviews.forEach(this::admit);
  }

  @Test
  void allocating_and_deallocating_need_the_permission_to_bind() {
    var reviews = List.of(status("north", "", ALLOCATION), status("north", ALLOCATION + REPORT, ""),
        status("north", ALLOCATION, ALLOCATION + ",'reservedFor':[{'uid':'u'}]"));
    reviews.forEach(new DeviceAccess(lookup, authorizer, Release.V1_35)::check);
    reviews.forEach(review -> assertRefused("resourceclaims/binding", review));
    permitted.add("update resourceclaims/binding ");
    reviews.forEach(this::admit);
  }

  @Test
  void a_driver_reports_only_on_its_own_devices_and_node() {
    permitted.add("arbitrary-node:update resourceclaims/driver other");
    assertRefused("associated-node:update", status("north", ALLOCATION, ALLOCATION + REPORT));
    assertRefused("associated-node:update", status("north", ALLOCATION + REPORT, ALLOCATION));
    permitted.add("associated-node:update resourceclaims/driver d");
    admit(status("north", ALLOCATION, ALLOCATION + REPORT));
    assertRefused("arbitrary-node:update", status("south", ALLOCATION, ALLOCATION + REPORT));
  }

  @Test
  void a_node_writes_only_its_own_slices() {
    var north = slices.by(new User("system:node:north", "", List.of("system:nodes"), Map.of()));
    var plugin = new NodeRestriction(lookup, (_, _, _, _, _, _) -> false, Release.LATEST);
    plugin.mutate(north.create("{'spec':{'nodeName':'north'}}"));
    plugin.mutate(north.delete("{'spec':{'nodeName':'north'}}"));
    assertThrows(Refusal.class, () -> plugin.mutate(north.create("{'spec':{'allNodes':true}}")));
    assertThrows(Refusal.class, () -> plugin.mutate(north.delete("{'spec':{'nodeName':'south'}}")));
  }

  private static String slice(String node, String pool) {
    return "{'metadata':{'name':'%s'},'spec':{'driver':'d','nodeName':'%s','pool':{'name':'%s'}}}"
        .formatted(pool, node, pool);
  }

  @Test
  void a_node_publishes_nothing_in_the_pools_of_others() {
    var north = slices.by(new User("system:node:north", "", List.of("system:nodes"), Map.of()));
    var plugin = new NodeRestriction(lookup, (_, _, _, _, _, _) -> false, Release.LATEST);
    lookup.with("", "nodes", "{'metadata':{'name':'south'}}");
    List.of(slice("south", "rack"), slice("", "fabric"), slice("north", "own"), slice("south", "north"))
        .forEach(each -> lookup.with("resource.k8s.io", "resourceslices", each));
    for (var pool : List.of("south", "south/gpus", "rack", "fabric")) {
      var foreign = slice("north", pool);
      for (var review : List.of(north.create(foreign), north.update(foreign, foreign))) {
        assertTrue(assertThrows(Refusal.class, () -> plugin.mutate(review)).text().contains("belongs to other nodes"));
      }
      plugin.mutate(north.delete(foreign));
    }
    List.of("north", "own", "unused").forEach(pool -> plugin.mutate(north.create(slice("north", pool))));
  }

  @Test
  void a_taint_keeps_the_time_at_which_it_was_added() {
    var slice = "{'spec':{'devices':[{'name':'x','taints':[%s]}]}}";
    var review = slices.update(slice.formatted("{'key':'old','timeAdded':'2020-01-01T00:00:00Z'}"),
        slice.formatted("{'key':'old'},{'key':'new'}"));
    new DeviceTaintTimes(InstantSource.fixed(Instant.parse("2026-01-01T00:00:00Z"))).mutate(review);
    assertEquals(List.of("2020-01-01T00:00:00Z", "2026-01-01T00:00:00Z"),
        review.object().orElseThrow().findValuesAsText("timeAdded"));
  }

  @Test
  void a_quota_counts_the_most_devices_that_a_claim_may_get() {
    var name = "gpu.deviceclass.resource.k8s.io/devices";
    lookup.with("", "resourcequotas", "{'metadata':{'namespace':'n','name':'q'},'status':{'hard':{'" + name
        + "':'40'},'used':{'" + name + "':'0'}}}");
    var claim = claim("'spec':{'devices':{'requests':[{'exactly':{'deviceClassName':'gpu','allocationMode':'All'}},"
        + "{'firstAvailable':[{'deviceClassName':'gpu','count':3},{'deviceClassName':'gpu','count':2}]}]}}");
    var quotas = new ResourceQuotas(lookup, (_, _, _, _, _, _) -> false);
    quotas.check(claims.create(claim));
    assertEquals("35",
        lookup.find("", "resourcequotas", "n", "q").orElseThrow().at("/status/used").path(name).asText());
    assertThrows(Refusal.class, () -> quotas.check(claims.create(claim)));
  }
}
