package dev.keelson.orchestrator.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.subresource.PodBinding;
import dev.keelson.orchestrator.types.core.v1.Binding;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Unusual writes to pods: which fields the errors name, and what is stored. */
final class UnusualPodsTest {
  private static final PodWrites WRITES = PodWrites.in(34);
  private static final Pattern FIELD = Pattern.compile("(?:^|;)(\\S+): ");

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
      securityContext: {windowsOptions: {runAsUserName: a/b}}  | spec.securityContext.windowsOptions.runAsUserName
      securityContext: {windowsOptions: {runAsUserName: '..'}} | spec.securityContext.windowsOptions.runAsUserName
      securityContext: {windowsOptions: {runAsUserName: a\\b}} | ~~
      securityContext: {seccompProfile: {type: Localhost, localhostProfile: ''}} | ~~
      volumes: [{name: v, image: {}}, {name: v, secret: {}}] | spec.volumes[0].secret.secretName
      initContainers: [{name: a}, {name: b, ports: [{containerPort: 1, hostPort: 1}, \
      {containerPort: 2, hostPort: 1}]}] | spec.initContainers[0].ports[1].hostPort
      topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, \
      labelSelector: {}, matchLabelKeys: [a, a]}] | spec.topologySpreadConstraints[0][1]
      """)
  void a_new_pod(String spec, String fields) {
    assertEquals(fields, fields(WRITES.errors(WRITES.created(spec))));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
      ~~ | schedulingGates: [{name: a}], nodeSelector: {a: ''} | schedulingGates: [{name: a}] | spec.nodeSelector
      ~~ | overhead: {memory: 1Ki} | overhead: {memory: 1024} | ~~
      resize | ~~ | containers: [{}, {name: d}], hostname: A | spec.hostname spec.containers
      resize | ~~ | containers: [{}, {name: d}], resources: {limits: {cpu: 1}} | []
      ephemeralcontainers | ephemeralContainers: [{name: e}] | ephemeralContainers: [{name: e}, {name: e, tty: true}] \
      | spec.ephemeralContainers[1].name spec.ephemeralContainers
      """)
  void a_changed_spec(String subresource, String before, String after, String fields) {
    assertEquals(fields, fields(WRITES.write(subresource, WRITES.created(after), WRITES.created(before))));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      hostIP: 10.0.0.1, hostIPs: [{}]           | status.hostIPs[0] status.hostIPs[0].ip
      containerStatuses: [{name: d}, {name: c}] | status.containerStatuses[0].state
      """)
  void a_changed_status(String status, String fields) {
    var old = withStatus("containerStatuses: [{name: c, state: {terminated: {exitCode: 1}}}]");
    assertEquals(fields, fields(WRITES.write("status", withStatus(status), old)));
  }

  @Test
  void quantities_in_the_status_are_rounded() {
    var pod = withStatus("containerStatuses: [{allocatedResources: {cpu: 1u}, resources: {limits: {cpu: 1u}}}]");
    assertEquals("", WRITES.write("status", pod, withStatus("")));
    assertEquals(List.of("1m", "1m"), pod.findValuesAsText("cpu"));
  }

  @Test
  void repeated_conditions_keep_their_own_generations() {
    var old = withStatus("conditions: [{type: a, observedGeneration: 1}, {type: a, observedGeneration: 2}]");
    var pod = withStatus("conditions: [{type: a}, {type: a}, {type: a}]");
    assertEquals("", WRITES.write("status", pod, old));
    assertEquals(List.of("1", "2"), pod.findValuesAsText("observedGeneration"));
  }

  @ParameterizedTest
  @CsvSource({"True, earlier", "False, now"})
  void a_binding_sets_the_time_only_of_a_transition(String status, String time) {
    var old = withStatus("conditions: [{type: PodScheduled, status: '" + status + "', lastTransitionTime: earlier}]");
    var pod = PodBinding.bind(Pod.of(old), Binding.of(Yaml.object("{target: {name: m}}")), "now").tree();
    assertEquals(List.of(time), pod.findValuesAsText("lastTransitionTime"));
  }

  private static ObjectNode withStatus(String status) {
    return WRITES.created("restartPolicy: Never").set("status", Yaml.object("{" + status + "}"));
  }

  private static String fields(String errors) {
    return FIELD.matcher(errors).results().map(match -> match.group(1)).collect(Collectors.joining(" "));
  }
}
