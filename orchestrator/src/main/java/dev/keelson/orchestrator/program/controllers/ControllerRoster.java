package dev.keelson.orchestrator.program.controllers;

import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.autoscale.AutoscaleController;
import dev.keelson.orchestrator.controller.cron.CronJobController;
import dev.keelson.orchestrator.controller.daemon.DaemonSetController;
import dev.keelson.orchestrator.controller.deployment.DeploymentController;
import dev.keelson.orchestrator.controller.disruption.DisruptionController;
import dev.keelson.orchestrator.controller.disruption.StaleDisruptionController;
import dev.keelson.orchestrator.controller.job.JobController;
import dev.keelson.orchestrator.controller.job.StrayPodController;
import dev.keelson.orchestrator.controller.replica.ReplicaController;
import dev.keelson.orchestrator.controller.replica.ReplicaKind;
import dev.keelson.orchestrator.controller.stateful.StatefulSetController;
import dev.keelson.orchestrator.controller.ttl.TtlAfterFinishedController;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The list of all controllers, each with its service account in kube-system. */
public final class ControllerRoster {
  private final ControllerSettings settings;
  private final List<Entry> added;

  /**
   * Describes a controller, and how to create it.
   *
   * @param name its name in {@code --controllers}
   * @param account its service account; empty to act as the program's own user
   * @param source the source component of its events
   */
  public record Entry(String name, String account, String source, Function<ControllerContext, Controller> make) {
    static final String PROGRAM = "";

    Entry(String name, String account, Function<ControllerContext, Controller> make) {
      this(name, account, account.equals(PROGRAM) ? name : account, make);
    }
  }

  public ControllerRoster(ControllerSettings settings) {
    this(settings, List.of());
  }

  private ControllerRoster(ControllerSettings settings, List<Entry> added) {
    this.settings = settings;
    this.added = added;
  }

  /** Returns a roster with one more controller, such as one that needs other parts of a server. */
  public ControllerRoster with(Entry entry) {
    return new ControllerRoster(settings, Stream.concat(added.stream(), Stream.of(entry)).toList());
  }

  /** Returns the controllers that {@code --controllers} enables. */
  public List<Entry> enabled() {
    return Stream.of(workloadControllers(), ClusterControllers.of(settings), added).flatMap(List::stream)
        .filter(entry -> settings.isEnabled(entry.name())).toList();
  }

  /** In alphabetical order. */
  private List<Entry> workloadControllers() {
    return List.of(
        new Entry("cronjob", "cronjob-controller", CronJobController::new),
        new Entry("daemonset", "daemon-set-controller", "daemonset-controller", DaemonSetController::new),
        new Entry("deployment", "deployment-controller", DeploymentController::new),
        new Entry("disruption", "disruption-controller", "controllermanager", DisruptionController::new),
        new Entry("disruption-leftovers", "disruption-controller", "controllermanager",
            StaleDisruptionController::new),
        new Entry("horizontalpodautoscaler", "horizontal-pod-autoscaler", AutoscaleController::new),
        new Entry("job", "job-controller", JobController::new),
        new Entry("job-stray-pods", "job-controller", StrayPodController::new),
        new Entry("replicaset", "replicaset-controller",
            context -> new ReplicaController(ReplicaKind.REPLICA_SET, context)),
        new Entry("replicationcontroller", "replication-controller",
            context -> new ReplicaController(ReplicaKind.REPLICATION_CONTROLLER, context)),
        new Entry("statefulset", "statefulset-controller", StatefulSetController::new),
        new Entry("ttl-after-finished", "ttl-after-finished-controller", TtlAfterFinishedController::new));
  }
}
