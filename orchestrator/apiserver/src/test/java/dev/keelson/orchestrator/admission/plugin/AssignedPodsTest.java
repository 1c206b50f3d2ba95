package dev.keelson.orchestrator.admission.plugin;

import static dev.keelson.orchestrator.admission.Trees.text;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.FakeLookup;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.admission.Reviews;
import dev.keelson.orchestrator.status.Refusal;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The plugins that compare a pod with its node. */
final class AssignedPodsTest {
  private static final String LIMITS = "'resources':{'limits':{'cpu':'4'}},";

  private final FakeLookup lookup = new FakeLookup()
      .with("", "nodes", node("old", "v1.32.5+keelson", ""))
      .with("", "nodes", node("plain", "v1.36.0", ""))
      .with("", "nodes", node("able", "v1.36.0", "'InPlacePodLevelResourcesVerticalScaling'"));
  private final Reviews resizes = Reviews.of("v1", "pods/resize");
  private final Checker features = new NodeDeclaredFeatureValidator(lookup);

  private static String node(String name, String version, String features) {
    return ("{'metadata':{'name':'%s','labels':{'topology.kubernetes.io/zone':'z','other':'x'}},'status':{'nodeInfo':"
        + "{'kubeletVersion':'%s'},'declaredFeatures':[%s],'allocatable':{'cpu':'2'}}}")
        .formatted(name, version, features);
  }

  private static String pod(String node, String cpu, String more) {
    return ("{'metadata':{'namespace':'n','name':'p'},'spec':{%s'nodeName':'%s','containers':[{'name':'c',"
        + "'resources':{'requests':{'cpu':'%s'}}}]}}").formatted(more, node, cpu);
  }

  private static String outcome(Checker plugin, Review review) {
    try {
      plugin.check(review);
      return "";
    } catch (Refusal refusal) {
      return refusal.text().replace("pods \"p\" is forbidden: ", "");
    }
  }

  @Test
  void a_resize_needs_an_agent_that_can_do_it() {
    assertEquals("pod update requires features InPlacePodVerticalScaling which are not available on node \"old\"",
        outcome(features, resizes.update(pod("old", "1", ""), pod("old", "2", ""))));
    assertEquals("", outcome(features, resizes.update(pod("plain", "1", ""), pod("plain", "2", ""))));
    assertEquals("pod update requires features InPlacePodLevelResourcesVerticalScaling which are not available on node"
        + " \"plain\"", outcome(features, resizes.update(pod("plain", "1", ""), pod("plain", "1", LIMITS))));
    assertEquals("", outcome(features, resizes.update(pod("able", "1", ""), pod("able", "1", LIMITS))));
  }

  @Test
  void a_pod_that_names_an_old_node_cannot_use_new_fields() {
    var pods = Reviews.of("v1", "pods");
    assertEquals("pod requires features UserNamespacesSupport which are not available on node \"old\"",
        outcome(features, pods.create(pod("old", "1", "'hostUsers':false,"))));
    assertEquals("", outcome(features, pods.create(pod("old", "1", "'hostUsers':true,"))));
  }

  @Test
  void a_resize_must_fit_the_empty_node() {
    var plugin = new PodResizeValidator(lookup);
    assertEquals("", outcome(plugin, resizes.update(pod("able", "1", ""), pod("able", "2", ""))));
    assertEquals("node didn't have enough allocatable resources: cpu, requested: 3000, allocatable: 2000",
        outcome(plugin, resizes.update(pod("able", "1", ""), pod("able", "3", ""))));
  }

  @Test
  void pods_and_bindings_get_the_zone_of_their_node() {
    for (var review : List.of(Reviews.of("v1", "pods").create(pod("able", "1", "")),
        Reviews.of("v1", "pods/binding").create("{'metadata':{'name':'p'},'target':{'name':'able'}}"))) {
      new PodTopologyLabels(lookup).mutate(review);
      assertEquals("{'topology.kubernetes.io/zone':'z'}", text(review.object().orElseThrow().at("/metadata/labels")));
    }
  }

  @Test
  void a_resize_needs_a_linux_node_that_exists() {
    var plugin = new PodResizeValidator(lookup);
    var resize = resizes.update(pod("w", "1", ""), pod("w", "2", ""));
    assertEquals("node \"w\" not found", outcome(plugin, resize));
    lookup.with("", "nodes", node("w", "v1.36.0", "").replace("'other':'x'", "'kubernetes.io/os':'windows'"));
    assertEquals("a resize needs Linux, but node \"w\" runs windows", outcome(plugin, resize));
  }
}
