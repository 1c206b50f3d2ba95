package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.pod.Placement;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The applications, their operator, and models of the scheduler and the StatefulSet controller. */
final class SimulatedWorkloads {
  /** The pods of a StatefulSet. */
  static final List<String> FENCED = List.of("db-0", "db-1", "db-2");
  /** A Deployment with one replica for each machine. */
  static final String SPREAD = "web";
  static final List<String> STATELESS = List.of(SPREAD, "single");
  static final List<String> ALL = Stream.concat(STATELESS.stream(), FENCED.stream()).toList();

  private static final Pod FENCED_POD = Pod.of(Yaml.object("""
      metadata:
        namespace: default
        labels: {app: db}
        annotations: {keelson.dev/fencing: 'true'}
        ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, controller: true}]"""));
  private static final Deployment DEPLOYMENT = Deployment.of(Yaml.object("""
      apiVersion: apps/v1
      kind: Deployment
      metadata: {namespace: default}
      spec:
        revisionHistoryLimit: 0
        strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
        template: {spec: {containers: [{name: c, image: i}]}}"""));
  private static final Node NODE = Node.of(Yaml.object("status: {allocatable: {pods: '110'}}"));

  private final FailoverSimulation world;
  private long seen;

  SimulatedWorkloads(FailoverSimulation world) {
    this.world = world;
    for (var machine : world.machines) {
      var node = NODE.copy();
      node.editMetadata().setName(machine.name).setUid(machine.name).setCreationTimestamp(world.instant());
      world.objects.put(Node.TYPE.kind(), node);
    }
    for (var name : STATELESS) {
      var deployment = DEPLOYMENT.copy();
      deployment.editMetadata().setName(name);
      deployment.editSpec().setReplicas(desired(name)).editSelector().editMatchLabels().put("app", name);
      deployment.editSpec().editTemplate().editMetadata().editLabels().put("app", name);
      world.objects.create(Deployment.TYPE.kind(), deployment);
    }
  }

  static int desired(String workload) {
    return workload.equals(SPREAD) ? FailoverSimulation.MACHINES : 1;
  }

  void rollOut() {
    STATELESS.forEach(name -> world.objects.change(Deployment.TYPE, name, deployment -> deployment.editSpec()
        .editTemplate().editMetadata().editAnnotations().put("restartedAt", Long.toString(world.now()))));
  }

  void drain(SimulatedMachine machine, long until) {
    world.objects.change(Node.TYPE, machine.name, node -> node.editSpec().setUnschedulable(true));
    world.objects.podsOn(machine.name)
        .forEach(pod -> world.objects.delete(Pod.TYPE.kind(), pod.name(), Deletion.defaults()));
    world.at(until, () -> world.objects.change(Node.TYPE, machine.name, node -> node.editSpec().removeUnschedulable()));
  }

  void step() {
    if (seen == world.objects.revision()) {
      return;
    }
    seen = world.objects.revision();
    for (var name : FENCED) {
      if (world.objects.find(Pod.TYPE, name).isEmpty()) {
        var pod = FENCED_POD.copy();
        pod.editMetadata().setName(name);
        world.objects.create(Pod.TYPE.kind(), pod);
      }
    }
    world.objects.podsOn("").forEach(this::schedule);
  }

  /** Prefers the node with the fewest replicas. In a storm, it may miss a taint. */
  private void schedule(Pod pod) {
    var nodes = new ArrayList<>(world.objects.all(Node.TYPE));
    Collections.shuffle(nodes, world.random);
    nodes.stream()
        .filter(node -> (Placement.accepts(node, pod.spec()) && !node.spec().unschedulable()) || world.isUnlucky(3))
        .min(Comparator.comparingLong(node -> world.objects.podsOn(node.name()).stream()
            .filter(other -> !other.isDeleting() && other.label("app").equals(pod.label("app"))).count()))
        .ifPresent(node -> world.objects.change(Pod.TYPE, pod.name(), bound -> {
          bound.editSpec().setNodeName(node.name());
          Conditions.put(bound.editStatus(), new Condition("PodScheduled", "True", "", ""), world.instant());
        }));
  }
}
