package dev.keelson.orchestrator.operations.diagnosis.workload;

import dev.keelson.orchestrator.operations.diagnosis.finding.Facts;
import dev.keelson.orchestrator.operations.diagnosis.finding.Ref;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.KeyToPath;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.core.v1.ServiceAccount;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.types.node.v1.RuntimeClass;
import dev.keelson.orchestrator.types.scheduling.v1.PriorityClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects what a pod's spec requires. Optional references, and objects that every namespace gets, are left out. */
final class Dependencies {
  static final String ROOT_CA = "kube-root-ca.crt";
  static final String MISSING_PULL_SECRET = "MissingPullSecret";

  private final String namespace;
  private final List<Dependency> all = new ArrayList<>();

  private Dependencies(String namespace) {
    this.namespace = namespace;
  }

  /** Returns what an existing pod needs to start. */
  static List<Dependency> toStart(Pod pod) {
    return collect(pod.namespace(), pod.spec()).all;
  }

  /** Returns what a new pod needs, which must also pass admission and may have to pull its images. */
  static List<Dependency> toCreate(String namespace, PodSpec spec) {
    var needs = collect(namespace, spec);
    needs.add("MissingPriorityClass", PriorityClass.TYPE, "", spec.priorityClassName(), "priorityClassName");
    spec.imagePullSecrets().forEach(each -> needs.add(MISSING_PULL_SECRET, Secret.TYPE, namespace, each.name(),
        "imagePullSecrets"));
    return needs.all;
  }

  static Stream<Dependency.Missing> findMissing(List<Dependency> needs, Facts facts, String reported) {
    return needs.stream().flatMap(need -> need.findMissing(facts, reported).stream());
  }

  private static Dependencies collect(String namespace, PodSpec spec) {
    var needs = new Dependencies(namespace);
    spec.volumes().forEach(needs::addVolume);
    Containers.withResources(spec).forEach(needs::addEnvironment);
    needs.add("MissingRuntimeClass", RuntimeClass.TYPE, "", spec.runtimeClassName().orElse(""), "runtimeClassName");
    var account = spec.serviceAccountName();
    if (!account.equals("default")) {
      needs.add("MissingServiceAccount", ServiceAccount.TYPE, namespace, account, "serviceAccountName");
    }
    return needs;
  }

  private void addVolume(Volume volume) {
    var use = "the volume " + volume.name();
    add("MissingClaim", PersistentVolumeClaim.TYPE, namespace, volume.persistentVolumeClaim().claimName(), use);
    var map = volume.configMap();
    var secret = volume.secret();
    addData(ConfigMap.TYPE, map.name(), map.optional(), keys(map.items()), use);
    addData(Secret.TYPE, secret.secretName(), secret.optional(), keys(secret.items()), use);
    for (var each : volume.projected().sources()) {
      var projected = each.configMap();
      addData(ConfigMap.TYPE, projected.name(), projected.optional(), keys(projected.items()), use);
      addData(Secret.TYPE, each.secret().name(), each.secret().optional(), keys(each.secret().items()), use);
    }
  }

  private void addEnvironment(Container container) {
    for (var source : container.envFrom()) {
      var use = "envFrom of container " + container.name();
      addData(ConfigMap.TYPE, source.configMapRef().name(), source.configMapRef().optional(), List.of(), use);
      addData(Secret.TYPE, source.secretRef().name(), source.secretRef().optional(), List.of(), use);
    }
    for (var variable : container.env()) {
      var use = "the variable " + variable.name();
      var map = variable.valueFrom().configMapKeyRef();
      var secret = variable.valueFrom().secretKeyRef();
      addData(ConfigMap.TYPE, map.name(), map.optional(), List.of(map.key()), use);
      addData(Secret.TYPE, secret.name(), secret.optional(), List.of(secret.key()), use);
    }
  }

  private static List<String> keys(List<KeyToPath> items) {
    return items.stream().map(KeyToPath::key).toList();
  }

  private void addData(ObjectType<?> type, String name, Optional<Boolean> optional, List<String> keys, String use) {
    if (!name.isEmpty() && !name.equals(ROOT_CA) && !optional.orElse(false)) {
      all.add(new Dependency("Missing" + type.kind(), type, Ref.of(type, namespace, name), keys, use));
    }
  }

  private void add(String code, ObjectType<?> type, String scope, String name, String use) {
    if (!name.isEmpty()) {
      all.add(new Dependency(code, type, Ref.of(type, scope, name), List.of(), use));
    }
  }
}
