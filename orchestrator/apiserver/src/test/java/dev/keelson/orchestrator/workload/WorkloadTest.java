package dev.keelson.orchestrator.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class WorkloadTest {
  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
  private static final int DAY = 24 * 60;

  /** The verdict some minutes after the time for which {@code T0} stands. */
  private static String after(int minutes, Workload workload, String fields) {
    var now = START.plus(Duration.ofMinutes(minutes));
    return workload.diagnose(Yaml.object("{" + fields.replace("T0", "'" + START + "'") + "}"))
        .filter(symptom -> now.isBefore(symptom.expiresAt()))
        .map(symptom -> now.isBefore(symptom.failsAt()) ? "progressing" : symptom.reason() + ": " + symptom.message())
        .orElse("healthy");
  }

  private static String pod(int minutes, String status) {
    return after(minutes, Workload.POD,
        "metadata: {creationTimestamp: T0}, spec: {nodeName: node1}, status: {" + status + "}");
  }

  @Test
  void an_unschedulable_pod_fails_at_once_and_a_gated_one_never() {
    var status = "phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable,"
        + " message: '1 Insufficient cpu. preemption: 0/1 nodes are available'}]";
    assertEquals("Unschedulable: 1 Insufficient cpu.", pod(0, status));
    assertEquals("progressing", pod(DAY, status.replace("Unschedulable", "SchedulingGated")));
  }

  @Test
  void starting_getting_ready_and_stopping_may_take_a_while() {
    var starting = "phase: Pending, containerStatuses: [{state: {waiting: {reason: ContainerCreating}}}]";
    assertEquals("progressing", pod(1, starting));
    assertEquals("Pending: Its containers have not started.", pod(2, starting));
    var unready = "phase: Running, conditions: [{type: Ready, status: 'False', message: m, lastTransitionTime: T0}]";
    assertEquals("progressing", pod(1, unready));
    assertEquals("NotReady: m", pod(2, unready));
    var stopping = "metadata: {deletionTimestamp: T0}, status: {phase: Running}";
    assertEquals("progressing", after(1, Workload.POD, stopping));
    assertEquals("Terminating: Its node or a finalizer has not finished the deletion.",
        after(2, Workload.POD, stopping));
  }

  @Test
  void an_init_container_without_its_image_fails_at_once() {
    assertEquals("ErrImagePull: m",
        pod(0, "phase: Pending, initContainerStatuses: [{state: {waiting: {reason: ErrImagePull, message: m}}}]"));
  }

  @Test
  void a_crash_loop_is_reported_in_each_of_its_states_until_the_container_keeps_running() {
    var status = "phase: Running, containerStatuses: [{name: c, restartCount: 3,"
        + " lastState: {terminated: {exitCode: 137, reason: OOMKilled}}, state: STATE}]";
    var verdict = "CrashLoopBackOff: Container c ran out of memory; it has restarted 3 times.";
    assertEquals(verdict, pod(0, status.replace("STATE", "{waiting: {reason: CrashLoopBackOff}}")));
    assertEquals("CrashLoopBackOff: Container c exited with code 2; it has restarted 3 times.",
        pod(0, status.replace("STATE", "{terminated: {exitCode: 2}}")));
    assertEquals(verdict, pod(0, status.replace("STATE", "{running: {startedAt: T0}}")));
    assertEquals("healthy", pod(1, status.replace("STATE", "{running: {startedAt: T0}}")));
  }

  @Test
  void final_failures_are_shown_for_a_day_and_not_for_the_pods_of_controllers() {
    var failed = "phase: Failed, containerStatuses: [{name: c, state: {terminated: {exitCode: 1, finishedAt: T0}}}]";
    assertEquals("Failed: Container c exited with code 1.", pod(DAY - 1, failed));
    assertEquals("healthy", pod(DAY, failed));
    assertEquals("Evicted: m", pod(0, "phase: Failed, reason: Evicted, message: m"));
    assertEquals("healthy", after(0, Workload.POD, "metadata: {ownerReferences: [{}]}, status: {" + failed + "}"));
    var job = "status: {conditions: [{type: Failed, status: 'True', reason: R, message: m, lastTransitionTime: T0}]}";
    assertEquals("R: m", after(DAY - 1, Workload.JOB, job));
    assertEquals("healthy", after(DAY, Workload.JOB, job));
  }

  @Test
  void a_controller_fails_only_if_its_pods_cannot_tell_why() {
    var two = "metadata: {creationTimestamp: T0}, spec: {replicas: 2}, status: ";
    assertEquals("healthy", after(9, Workload.DEPLOYMENT, two + "{replicas: 2, updatedReplicas: 2, readyReplicas: 2}"));
    assertEquals("progressing",
        after(9, Workload.DEPLOYMENT, two + "{replicas: 3, updatedReplicas: 1, readyReplicas: 2}"));
    assertEquals("FailedCreate: quota", after(0, Workload.DEPLOYMENT,
        two + "{conditions: [{type: ReplicaFailure, status: 'True', reason: FailedCreate, message: quota}]}"));
    assertEquals("progressing", after(9, Workload.STATEFUL_SET, two + "{replicas: 2, readyReplicas: 1}"));
    assertEquals("NoPods: It has no pods; see its events.", after(9, Workload.STATEFUL_SET, two + "{}"));
    assertEquals("progressing", after(9, Workload.DAEMON_SET,
        "status: {desiredNumberScheduled: 3, currentNumberScheduled: 3, numberReady: 2}"));
  }
}
