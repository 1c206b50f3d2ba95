package dev.keelson.agent.pod.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.metrics.Page;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.spec.RunSpec;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** When containers are asked, and what is made of their answers. */
final class ProberTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final FakeProbeLoop drive = new FakeProbeLoop();
  private final List<String> said = new ArrayList<>();

  /** What each command answers from now on; what is not here succeeds. */
  private final Map<String, Integer> exitCodes = new HashMap<>();

  private Prober prober() {
    return new Prober((_, command, _) -> {
      said.add(seconds(drive.now()) + " " + command.getFirst());
      int exitCode = exitCodes.getOrDefault(command.getFirst(), 0);
      if (exitCode < 0) {
        throw new IOException("no such runtime");
      }
      return new ContainerExec.Result(exitCode, "exit " + exitCode);
    }, drive::now, new Random(1), drive);
  }

  private static long seconds(Instant time) {
    return Duration.between(FakeProbeLoop.START, time).toSeconds();
  }

  private static ObjectNode pod(String probes) {
    try {
      return (ObjectNode) JSON.readTree("{'metadata': {'name': 'p'}, 'spec': {'containers': [{'name': 'c', %s}]}}"
          .formatted(probes).replace('\'', '"'));
    } catch (JsonProcessingException wrong) {
      throw new IllegalArgumentException(probes, wrong);
    }
  }

  private static String probe(String kind, String settings) {
    return "'%sProbe': {'exec': {'command': ['%s']}%s}".formatted(kind, kind, settings);
  }

  private void begin(Prober prober, ObjectNode pod, Instant since) {
    prober.startProbing(Pod.of(pod), RunSpec.of(Pod.of(pod)).containers().getFirst(), "id", "10.0.0.7", since,
        this::receive, (reason, message) -> said.add(reason + ": " + message));
  }

  private void receive(Signal signal) {
    said.add(switch (signal) {
      case Signal.StartupProbePassed _ -> "started";
      case Signal.Probed probed -> "ready " + probed.ready();
      case Signal.ProbeFailed failed -> "failing " + failed.probe() + failed.grace().map(time -> " " + time).orElse("");
      default -> signal.toString();
    });
  }

  private String received(int seconds) {
    said.clear();
    drive.advance(Duration.ofSeconds(seconds));
    return String.join(", ", said);
  }

  @Test
  void readiness_is_said_when_it_changes() {
    begin(prober(), pod(probe("readiness", ", 'periodSeconds': 5, 'failureThreshold': 2")), drive.now());
    assertEquals("0 readiness, ready true, 5 readiness", received(5));
    exitCodes.put("readiness", 1);
    assertEquals("10 readiness, Unhealthy: Readiness probe failed: exit 1, 15 readiness, "
        + "Unhealthy: Readiness probe failed: exit 1, ready false", received(10));
    exitCodes.clear();
    assertEquals("20 readiness, ready true", received(5));
  }

  @Test
  void a_suspended_pod_is_not_probed_and_stays_alive() throws IOException {
    var prober = prober();
    var pod = pod(probe("liveness", ", 'failureThreshold': 1"));
    pod.withObject("/metadata").put("uid", "u");
    begin(prober, pod, drive.now());
    try (var _ = prober.suspend("another")) {
      assertEquals("0 liveness", received(5));
    }
    try (var _ = prober.suspend("u")) {
      exitCodes.put("liveness", 1);
      assertEquals("", received(60));
    }
    assertEquals("70 liveness, Unhealthy: Liveness probe failed: exit 1, failing liveness", received(10));
  }

  @Test
  void results_are_counted_across_restarts_until_the_pod_is_gone() {
    var prober = prober();
    var pod = pod(probe("readiness", ""));
    pod.withObject("/metadata").put("namespace", "ns").put("uid", "u");
    begin(prober, pod, drive.now());
    received(15);
    prober.stopProbing("id");
    exitCodes.put("readiness", 1);
    begin(prober, pod, drive.now());
    received(5);
    var page = Page.of(prober.metrics());
    var series = "prober_probe_total{container='c',namespace='ns',pod='p',pod_uid='u',probe_type='Readiness',result=";
    assertEquals(2, page.value(series + "'successful'}"));
    assertEquals(1, page.value(series + "'failed'}"));
    prober.forget(Pod.of(pod));
    received(10);
    assertEquals("", Page.of(prober.metrics()).text());
  }

  @Test
  void answers_count_from_a_number_in_a_row() {
    begin(prober(), pod(probe("readiness", ", 'successThreshold': 3, 'initialDelaySeconds': 7")), drive.now());
    assertEquals("", received(6));
    assertEquals("7 readiness, 17 readiness, 27 readiness, ready true", received(21));
  }

  @Test
  void liveness_gives_up_once() {
    begin(prober(), pod(probe("liveness", ", 'failureThreshold': 2, 'terminationGracePeriodSeconds': 4")),
        drive.now());
    assertEquals("0 liveness", received(5));
    exitCodes.put("liveness", 2);
    assertEquals("10 liveness, Unhealthy: Liveness probe failed: exit 2", received(10));
    assertEquals("20 liveness, Unhealthy: Liveness probe failed: exit 2, failing liveness PT4S", received(100));
    assertTrue(drive.isIdle());
  }

  @Test
  void readiness_is_probed_while_a_container_is_stopped_for_its_liveness() {
    exitCodes.put("liveness", 1);
    begin(prober(), pod(probe("liveness", ", 'failureThreshold': 1") + ","
        + probe("readiness", ", 'failureThreshold': 1")), drive.now());
    assertTrue(received(5).contains("failing liveness"));
    exitCodes.put("readiness", 1);
    assertEquals("10 readiness, Unhealthy: Readiness probe failed: exit 1, ready false", received(10));
  }

  @Test
  void the_others_wait_for_the_startup_probe() {
    exitCodes.put("startup", 1);
    begin(prober(), pod(probe("startup", ", 'periodSeconds': 1") + "," + probe("liveness", "") + ","
        + probe("readiness", ", 'initialDelaySeconds': 5")), drive.now());
    assertEquals("0 startup, Unhealthy: Startup probe failed: exit 1", received(0));
    exitCodes.clear();
    assertEquals("1 startup, started, 1 liveness", received(2));
    assertEquals("5 readiness, ready true", received(5));
  }

  @Test
  void a_startup_probe_gives_up_too() {
    exitCodes.put("startup", 1);
    begin(prober(), pod(probe("startup", ", 'failureThreshold': 1") + "," + probe("liveness", "")), drive.now());
    assertEquals("0 startup, Unhealthy: Startup probe failed: exit 1, failing startup", received(60));
  }

  @Test
  void what_cannot_be_asked_says_nothing_of_the_container() {
    exitCodes.put("liveness", -1);
    begin(prober(), pod(probe("liveness", ", 'failureThreshold': 1")), drive.now());
    assertEquals("0 liveness, Unhealthy: Liveness probe errored and resulted in unknown state: no such runtime",
        received(1));
    exitCodes.clear();
    assertEquals("10 liveness", received(10));
  }

  @Test
  void a_slow_answer_puts_off_the_next_question() {
    drive.answerTime = Duration.ofSeconds(15);
    begin(prober(), pod(probe("readiness", "")), drive.now());
    assertEquals("15 readiness, ready true, 30 readiness", received(30));
  }

  @Test
  void what_is_told_to_end_is_asked_only_whether_it_is_ready() {
    var prober = prober();
    begin(prober, pod(probe("liveness", ", 'failureThreshold': 1") + ","
        + probe("readiness", ", 'failureThreshold': 1")), drive.now());
    received(5);
    exitCodes.putAll(Map.of("liveness", 1, "readiness", 1));
    prober.keepOnlyReadiness("id");
    assertEquals("10 readiness, Unhealthy: Readiness probe failed: exit 1, ready false", received(10));
  }

  @Test
  void after_the_end_nothing_is_asked_or_said() {
    drive.answerTime = Duration.ofSeconds(1);
    var prober = prober();
    begin(prober, pod(probe("readiness", "")), drive.now());
    received(0);
    prober.stopProbing("id");
    assertEquals("", received(60));
    assertTrue(drive.isIdle());
  }

  @Test
  void what_ran_before_is_asked_at_some_time_and_has_started() {
    var pod = pod(probe("startup", "") + "," + probe("readiness", ""));
    pod.putObject("status").putArray("containerStatuses").addObject().put("containerID", "containerd://id")
        .put("started", true);
    begin(prober(), pod, FakeProbeLoop.START.minusSeconds(600));
    assertEquals("", received(0));
    assertTrue(received(10).endsWith("readiness, ready true"), said::toString);
  }

  @Test
  void a_port_that_nobody_named_is_reported() {
    begin(prober(), pod("'readinessProbe': {'tcpSocket': {'port': 'http'}}"), drive.now());
    assertEquals("Unhealthy: Readiness probe errored and resulted in unknown state: "
        + "strconv.Atoi: parsing \"http\": invalid syntax", received(0));
  }

  @Test
  void a_clock_that_is_set_back_silences_nobody() {
    begin(prober(), pod(probe("liveness", "")), drive.now());
    assertEquals("0 liveness", received(5));
    drive.setBack(Duration.ofHours(1));
    assertEquals("-3590 liveness, -3580 liveness", received(15));
  }

  @Test
  void a_container_without_probes_costs_nothing() {
    begin(prober(), pod("'image': 'nginx'"), drive.now());
    assertTrue(drive.isIdle());
  }

  @Test
  void a_command_has_the_values_that_the_container_writes_down() {
    begin(prober(), pod("'env': [{'name': 'A', 'value': 'a'}, {'name': 'S', 'valueFrom': {'secretKeyRef': {}}}],"
        + " 'livenessProbe': {'exec': {'command': ['$(A) [$(S)] $$(A) $(hostname)']}}"), drive.now());
    assertEquals("0 a [] $(A) $(hostname)", received(0));
  }
}
