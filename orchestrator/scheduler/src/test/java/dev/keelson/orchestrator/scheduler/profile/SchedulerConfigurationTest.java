package dev.keelson.orchestrator.scheduler.profile;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.Profile;
import dev.keelson.orchestrator.scheduler.plugin.device.DynamicResources;
import dev.keelson.orchestrator.types.kubescheduler.v1.KubeSchedulerConfiguration;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SchedulerConfigurationTest {
  private static final String HEAD = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n";

  private static KubeSchedulerConfiguration file(String yaml) {
    return KubeSchedulerConfiguration.of(Yaml.node(HEAD + yaml));
  }

  private static SchedulerConfiguration read(String yaml) {
    return SchedulerConfiguration.read(file(yaml));
  }

  private static List<String> filters(Profile profile) {
    return profile.filters().stream().map(Filter::name).toList();
  }

  private static List<String> scores(Profile profile) {
    return profile.scores().stream().map(each -> each.score().name() + "=" + each.weight()).toList();
  }

  @Test
  void without_a_file_the_usual_plugins_are_on() {
    var usual = SchedulerConfiguration.defaults();
    var profile = requireNonNull(usual.profiles().get("default-scheduler"));

    assertEquals(List.of("NodeUnschedulable", "NodeName", "TaintToleration", "NodeAffinity", "NodePorts",
        "NodeResourcesFit", "VolumeRestrictions", "NodeVolumeLimits", "VolumeBinding", "VolumeZone",
        "PodTopologySpread", "InterPodAffinity", "DynamicResources", "NodeDeclaredFeatures"), filters(profile));
    assertEquals(List.of("TaintToleration=3", "NodeAffinity=2", "NodeResourcesFit=1", "PodTopologySpread=2",
        "InterPodAffinity=2", "DynamicResources=2", "NodeResourcesBalancedAllocation=1", "ImageLocality=1"),
        scores(profile));
    assertTrue(profile.preempts());
    assertTrue(usual.leaderElect());
    assertEquals(Duration.ofSeconds(1), usual.backoffMin());
    assertEquals(Duration.ofSeconds(10), usual.backoffMax());
  }

  @Test
  void a_profile_takes_plugins_away_and_weighs_them_anew() {
    var profile = requireNonNull(read("""
        percentageOfNodesToScore: 40
        profiles:
        - schedulerName: packer
          percentageOfNodesToScore: 70
          plugins:
            multiPoint:
              disabled: [{name: ImageLocality}, {name: DefaultPreemption}]
            score:
              disabled: [{name: '*'}]
              enabled: [{name: NodeResourcesFit, weight: 5}]
            filter:
              disabled: [{name: NodePorts}]
        """).profiles().get("packer"));

    assertEquals(List.of("NodeResourcesFit=5"), scores(profile));
    assertFalse(filters(profile).contains("NodePorts"));
    assertFalse(profile.preempts());
    assertEquals(70, profile.nodesPercent());
  }

  @Test
  void profiles_stand_side_by_side() {
    var read = read("profiles: [{schedulerName: a}, {schedulerName: b}]\npodMaxBackoffSeconds: 30\n"
        + "leaderElection: {leaderElect: false}\nclientConnection: {kubeconfig: /etc/s.conf}");

    assertEquals(List.of("a", "b"), List.copyOf(read.profiles().keySet()));
    assertEquals(Duration.ofSeconds(30), read.backoffMax());
    assertFalse(read.leaderElect());
    assertEquals("/etc/s.conf", read.kubeconfig().orElseThrow());
  }

  @Test
  void what_cannot_be_used_is_refused_by_field() {
    assertRefused("plugins.score: plugin \"Nice\" does not exist",
        "profiles: [{plugins: {score: {enabled: [{name: Nice}]}}}]");
    assertRefused("percentageOfNodesToScore: not in valid range [0-100]", "percentageOfNodesToScore: 101");
    assertRefused("profiles: duplicate value: \"default-scheduler\"", "profiles: [{}, {}]");
    assertRefused("podInitialBackoffSeconds: must be greater than 0", "podInitialBackoffSeconds: 0");
    assertRefused("scoringStrategy.type: Unsupported value: \"Best\"",
        "profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: Best}}}]}]");
  }

  @Test
  void values_of_the_wrong_type_are_converted_and_checked() {
    assertRefused("percentageOfNodesToScore: not in valid range [0-100]", "percentageOfNodesToScore: '101'");
    assertRefused("plugins.score: plugin \"\" does not exist",
        "profiles: [{plugins: {score: {enabled: {name: ImageLocality}}}}]");
    assertRefused("bindTimeoutSeconds: Invalid value: \"5\": must be a number of seconds from 0 to 2147483647",
        "profiles: [{pluginConfig: [{name: VolumeBinding, args: {bindTimeoutSeconds: '5'}}]}]");
    assertEquals(Duration.ofSeconds(30), read("podMaxBackoffSeconds: '30'").backoffMax());
    assertEquals(Duration.ofSeconds(10), read("podMaxBackoffSeconds: soon").backoffMax());
    assertTrue(read("leaderElection: {leaderElect: perhaps}").leaderElect());
  }

  @Test
  void the_timeouts_for_devices_are_read_and_checked() {
    var arguments = "profiles: [{pluginConfig: [{name: DynamicResources, args: {%s}}]}]";
    var profile = read(arguments.formatted("filterTimeout: 0s, bindingTimeout: 1m")).profiles()
        .get("default-scheduler");
    assertTrue(requireNonNull(profile).filters().contains(new DynamicResources(Duration.ZERO, Duration.ofMinutes(1))));
    assertRefused("filterTimeout: Invalid value: \"-1s\": must be zero or positive",
        arguments.formatted("filterTimeout: -1s"));
    assertRefused("bindingTimeout: Invalid value: \"soon\": must be a duration such as 10m",
        arguments.formatted("bindingTimeout: soon"));
  }

  @Test
  void the_arguments_for_volumes_are_checked() {
    var arguments = "profiles: [{pluginConfig: [{name: VolumeBinding, args: {%s}}]}]";
    assertRefused("bindTimeoutSeconds: Invalid value: -1: must be a number of seconds from 0 to 2147483647",
        arguments.formatted("bindTimeoutSeconds: -1"));
    var shape = arguments.formatted("shape: [{utilization: 0, score: 0}]");
    assertTrue(read(shape).profiles().containsKey("default-scheduler"));
    assertEquals(
        List.of("the argument \"shape\" of VolumeBinding is ignored: nodes are not scored by storage capacity"),
        SchedulerConfiguration.warnings(file(shape)));
  }

  @Test
  void every_setting_without_an_effect_has_a_warning() {
    var warnings = SchedulerConfiguration.warnings(file("""
        extenders: [{filterVerb: filter}]
        leaderElection: {leaderElect: true, resourceName: second}
        clientConnection: {kubeconfig: k, qps: 5}
        profiles:
        - plugins: {bind: {}, permit: {enabled: [{name: Gang}]}, multiPoint: {disabled: [{name: SchedulingGates}]}}
          pluginConfig:
          - {name: VolumeBinding, args: {kind: VolumeBindingArgs, bindTimeoutSeconds: 5}}
          - {name: DefaultPreemption, args: {minCandidateNodesAbsolute: 5}}
          - {name: PodTopologySpread, args: {defaultConstraints: [{maxSkew: 1}]}}
        """));
    assertEquals(List.of("the field \"extenders\"", "the field \"leaderElection.resourceName\"",
        "the field \"clientConnection.qps\"", "the field \"plugins.permit\"", "disabling SchedulingGates",
        "the argument \"minCandidateNodesAbsolute\" of DefaultPreemption",
        "the argument \"defaultConstraints\" of PodTopologySpread"),
        warnings.stream().map(warning -> warning.substring(0, warning.indexOf(" is ignored"))).toList());
  }

  private static void assertRefused(String expected, String yaml) {
    var refused = assertThrows(BadConfiguration.class, () -> read(yaml));
    assertEquals(expected, refused.getMessage());
  }
}
