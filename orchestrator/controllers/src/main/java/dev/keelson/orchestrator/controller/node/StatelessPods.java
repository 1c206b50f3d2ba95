package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.DeploymentStrategyType;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.ReplicationController;
import java.util.List;
import java.util.Optional;

/** Finds the pods that may run beside their replacements, by the rules of {@link ReplacementPlan}. Thread-safe. */
final class StatelessPods {
  private final Lister<Node> nodes;
  private final Lister<Pod> pods;
  private final Lister<ReplicaSet> sets;
  private final Lister<ReplicationController> controllers;
  private final Lister<Deployment> deployments;

  StatelessPods(ControllerContext context) {
    this.nodes = context.informers().of(Node.TYPE);
    this.pods = context.informers().of(Pod.TYPE);
    this.sets = context.informers().of(ReplicaSet.TYPE);
    this.controllers = context.informers().of(ReplicationController.TYPE);
    this.deployments = context.informers().of(Deployment.TYPE);
  }

  /** Returns the stateless pods of this node that another node could run. */
  List<Pod> on(String node) {
    var others = nodes.all().stream().filter(other -> !other.name().equals(node)).toList();
    return pods.onNode(node).stream()
        .filter(pod -> template(pod).filter(spec -> ReplacementPlan.isReplaceable(pod, spec, others)).isPresent())
        .toList();
  }

  /** Returns the owner's template; empty unless the owner replaces a terminating pod at once. */
  private Optional<PodSpec> template(Pod pod) {
    return OwnerReferences.controllerKey(pod, ReplicaSet.TYPE).flatMap(sets::get).filter(set -> !recreates(set))
        .map(set -> set.spec().template().spec())
        .or(() -> OwnerReferences.controllerKey(pod, ReplicationController.TYPE).flatMap(controllers::get)
            .map(controller -> controller.spec().template().spec()));
  }

  /** Users choose this strategy for applications that must not run twice. */
  private boolean recreates(ReplicaSet set) {
    return OwnerReferences.controllerKey(set, Deployment.TYPE).flatMap(deployments::get)
        .filter(deployment -> deployment.spec().strategy().type() == DeploymentStrategyType.RECREATE).isPresent();
  }
}
