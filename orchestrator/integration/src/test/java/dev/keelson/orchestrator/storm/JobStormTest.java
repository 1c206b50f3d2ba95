package dev.keelson.orchestrator.storm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.informer.InformerPool;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.cron.CronJobController;
import dev.keelson.orchestrator.controller.job.JobController;
import dev.keelson.orchestrator.controller.job.StrayPodController;
import dev.keelson.orchestrator.live.States;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.types.batch.v1.CronJob;
import dev.keelson.seeds.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs whose controllers come and go, and whose pods are slow to vanish. */
final class JobStormTest {
  private static final int STEPS = 200;
  private static final int COMPLETIONS = 5;

  private SimulatedApi api;
  private ApiClient client;
  private TestEnvironment world;

  @BeforeEach
  void start(@TempDir Path directory) {
    api = SimulatedApi.start(directory);
    client = api.admin();
    world = new TestEnvironment(api);
  }

  @AfterEach
  void stop() {
    api.close();
  }

  @Seeds(3)
  void each_success_counts_once(long seed) throws InterruptedException {
    var key = world.create(ResourceTypes.JOBS, "job", """
        metadata: {name: x}
        spec:
          completions: %d
          parallelism: 2
          backoffLimit: 1000
          template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}
        """.formatted(COMPLETIONS));
    var random = new SplittableRandom(seed);
    var succeeded = new HashSet<String>();
    try (var storm = new Storm(api, seed, ResourceTypes.JOBS, ResourceTypes.PODS)) {
      storm.run(JobController::new);
      storm.run(StrayPodController::new);
      for (int step = 0; step < STEPS; step++) {
        storm.step();
        disturb(key.namespace(), random, succeeded);
        if (random.nextInt(40) == 0) {
          storm.outage(Duration.ofMinutes(random.nextInt(90)));
        }
        int counted = client.get(ResourceTypes.JOBS, key).path("status").path("succeeded").asInt(0);
        assertTrue(counted <= succeeded.size(), () -> counted + " counted of " + succeeded.size());
      }
      storm.calm("the job's end", () -> {
        world.release(ResourceTypes.PODS, key.namespace());
        world.active(key.namespace()).forEach(pod -> end(pod, succeeded));
        removeDeleted(key.namespace());
      }, () -> States.isTrue(client.get(ResourceTypes.JOBS, key), "Complete"));
      assertTrue(client.get(ResourceTypes.JOBS, key).path("status").path("succeeded").asInt() >= COMPLETIONS);
    }
  }

  private void disturb(String namespace, SplittableRandom random, Set<String> succeeded) {
    var pods = world.active(namespace);
    var any = pods.stream().skip(random.nextInt(pods.size() + 1)).findFirst();
    switch (random.nextInt(16)) {
      case 0 -> any.ifPresent(pod -> end(pod, succeeded));
      case 1 -> any.ifPresent(pod -> world.kubelet().end(pod, 1));
      case 2 -> any.ifPresent(world::delete);
      case 3 -> any.ifPresent(pod -> world.hold(ResourceTypes.PODS, pod));
      case 4 -> removeDeleted(namespace);
      default -> { }
    }
  }

  private void end(ObjectNode pod, Set<String> succeeded) {
    succeeded.add(Metadata.uid(pod));
    world.kubelet().end(pod, 0);
  }

  private void removeDeleted(String namespace) {
    client.list(ResourceTypes.PODS, Selection.of(namespace)).items().stream().filter(Metadata::isDeleting)
        .forEach(world.kubelet()::remove);
  }

  /** Only events of pods arrive: all that is known of the end is what the controller itself has written. */
  @Test
  void a_job_whose_end_is_not_received_gets_no_more_pods() throws InterruptedException {
    var key = world.create(ResourceTypes.JOBS, "late", """
        metadata: {name: x}
        spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}
        """);
    var watches = new Watches(api);
    var calm = new UnreliableApi(client, watches, 0);
    calm.calm();
    try (var informers = new InformerPool(calm, new SplittableRandom(0)).open()) {
      var controller = new JobController(new ControllerContext(
          calm, informers, EventRecorder.NONE, api::now, new SplittableRandom(0)));
      informers.synced().join();
      controller.reconcile(key);
      world.active(key.namespace()).forEach(pod -> world.kubelet().end(pod, 0));
      watches.deliver(ResourceTypes.PODS);
      controller.reconcile(key);
      assertTrue(States.isTrue(client.get(ResourceTypes.JOBS, key), "Complete"));
      watches.deliver(ResourceTypes.PODS);
      assertEquals(Outcome.SETTLED, controller.reconcile(key));
      assertEquals(Outcome.SETTLED, controller.reconcile(key));
      assertEquals(1, client.list(ResourceTypes.PODS, Selection.of(key.namespace())).items().size());
    }
  }

  @Seeds(3)
  void cron_jobs_make_up_for_one_run_and_have_one_at_a_time(long seed) throws InterruptedException {
    var key = world.create(ResourceTypes.CRON_JOBS, "cron", """
        metadata: {name: x}
        spec:
          schedule: "*/10 * * * *"
          concurrencyPolicy: Forbid
          jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}
        """);
    var random = new SplittableRandom(seed);
    try (var storm = new Storm(api, seed, ResourceTypes.CRON_JOBS, ResourceTypes.JOBS)) {
      storm.run(CronJobController::new);
      for (int step = 0; step < STEPS; step++) {
        storm.step();
        if (random.nextInt(15) == 0) {
          storm.outage(Duration.ofMinutes(random.nextInt(60)));
        }
        var unfinished = jobs(key.namespace()).stream().filter(job -> !States.isTrue(job, "Complete")).toList();
        assertTrue(unfinished.size() <= 1, () -> "at a time: " + unfinished);
        if (random.nextInt(20) == 0) {
          unfinished.forEach(this::finish);
        }
      }
      var last = storm.now();
      storm.calm("a run after the storm", () -> jobs(key.namespace()).forEach(this::finish), () ->
          client.get(CronJob.TYPE, key).status().lastScheduleTime()
              .filter(last::isBefore).isPresent());
    }
  }

  private List<ObjectNode> jobs(String namespace) {
    return client.list(ResourceTypes.JOBS, Selection.of(namespace)).items();
  }

  private void finish(ObjectNode job) {
    if (!States.isTrue(job, "Complete")) {
      var status = job.withObjectProperty("status").put("succeeded", 1).put("startTime", "2026-01-01T00:00:00Z")
          .put("completionTime", "2026-01-01T00:00:01Z");
      for (var type : List.of("SuccessCriteriaMet", "Complete")) {
        status.withArrayProperty("conditions").addObject().put("type", type).put("status", "True");
      }
      TestEnvironment.unlessLate(() -> client.updateStatus(ResourceTypes.JOBS, job));
    }
  }
}
