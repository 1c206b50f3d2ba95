package dev.keelson.orchestrator.operations.diagnosis.workload;

import dev.keelson.orchestrator.operations.diagnosis.finding.ConsoleTab;
import dev.keelson.orchestrator.operations.diagnosis.finding.Facts;
import dev.keelson.orchestrator.operations.diagnosis.finding.Finding;
import dev.keelson.orchestrator.operations.diagnosis.finding.Phrases;
import dev.keelson.orchestrator.operations.diagnosis.finding.Ref;
import dev.keelson.orchestrator.operations.diagnosis.finding.References;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.pod.PodReferences;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.core.v1.ReplicationController;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.volume.VolumeClaims;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A pod with its context. Its findings are on {@code owner}, the top workload or else the pod itself. */
record ExaminedPod(Pod pod, Ref owner, Facts facts) {
  static ExaminedPod of(Pod pod, Facts facts) {
    return new ExaminedPod(pod, facts.topOwner(Pod.TYPE, pod), facts);
  }

  Ref ref() {
    return Ref.of(Pod.TYPE, pod);
  }

  Ref node() {
    return Ref.of(Node.TYPE, "", pod.spec().nodeName());
  }

  /** Returns the containers in start order, without ephemeral ones, which do not affect a pod's health. */
  List<ExaminedContainer> containers() {
    return Containers.withResources(pod.spec()).stream().flatMap(spec -> Containers
        .findStatus(pod.status(), spec.name()).map(status -> new ExaminedContainer(this, spec, status)).stream())
        .toList();
  }

  List<Ref> claims() {
    return VolumeClaims.usedBy(pod).stream()
        .map(claim -> Ref.of(PersistentVolumeClaim.TYPE, claim.namespace(), claim.name())).toList();
  }

  /** The ConfigMaps and Secrets whose content may break the application. */
  List<Ref> configuration() {
    return Stream.concat(
        PodReferences.configMaps(pod.spec()).stream().filter(name -> !name.equals(Dependencies.ROOT_CA))
            .map(name -> Ref.of(ConfigMap.TYPE, pod.namespace(), name)),
        PodReferences.secrets(pod.spec()).stream().map(name -> Ref.of(Secret.TYPE, pod.namespace(), name))).toList();
  }

  Stream<Event> events(String... reasons) {
    var wanted = Set.of(reasons);
    return facts.events(pod).stream().filter(event -> wanted.contains(event.reason()));
  }

  Instant unreadySince() {
    return pod.status().condition("Ready").flatMap(PodCondition::lastTransitionTime)
        .or(() -> pod.status().condition("PodScheduled").flatMap(PodCondition::lastTransitionTime))
        .orElseGet(() -> References.creationTime(pod));
  }

  /** Says where to change the pod's spec, as the end of a remedy. */
  String whereToEdit() {
    var controller = References.controller(pod);
    if (owner.is(Pod.TYPE) && controller.isPresent()) {
      return References.isControlledBy(Node.TYPE, pod) ? "in the pod's manifest on " + controller.name()
          : "in " + controller.kind() + " " + controller.name();
    }
    // These do not replace a broken pod when their template changes.
    boolean keepsPod = owner.is(StatefulSet.TYPE) || owner.is(ReplicaSet.TYPE) || owner.is(ReplicationController.TYPE);
    return Phrases.whereToEdit(owner) + (keepsPod ? " and then delete the pod" : "");
  }

  Finding error(String code, String cause, String remedy) {
    return Finding.error(code, owner, cause, remedy).since(ProblemStart.of(this)).lookAt(ConsoleTab.why(ref()));
  }

  Finding warning(String code, String cause, String remedy) {
    return Finding.warning(code, owner, cause, remedy).since(ProblemStart.of(this)).lookAt(ConsoleTab.why(ref()));
  }

  /** An error that a change of the pod's spec fixes; {@code change} is the start of the remedy. */
  Finding specError(String code, String cause, String change) {
    return error(code, cause, change + " " + whereToEdit() + ".").lookAt(ConsoleTab.yaml(owner));
  }
}
