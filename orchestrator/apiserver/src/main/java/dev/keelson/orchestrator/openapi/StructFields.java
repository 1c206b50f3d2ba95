package dev.keelson.orchestrator.openapi;

import java.util.HashMap;
import java.util.Map;

/**
 * Our own descriptions for fields that hold structs, which {@link Descriptions} lacks. A name has the same description
 * everywhere. To add one, add a line.
 */
final class StructFields {
  private static final String TABLE = """
      metadata               Standard object's metadata. It has the name, labels and annotations.
      spec                   What is wanted.
      status                 What was seen last. Controllers write it, not people.
      template               What new ones are made from.
      jobTemplate            What new jobs are made from.
      volumeClaimTemplate    What the volume's claim is made from; it is named after pod and volume.
      selector               Whom it is about, by their labels.
      labelSelector          Whom it is about, by their labels.
      namespaceSelector      The namespaces that it is about, by their labels.
      objectSelector         The objects that it is about, by their labels.
      podSelector            The pods that it is about, by their labels.
      scopeSelector          The kinds of pods or claims that it is about.
      strategy               How old pods give way to new ones.
      updateStrategy         How old pods give way to new ones.
      rollingUpdate          How many may be missing, or too many, while pods are replaced one after another.
      resources              How much of processor, memory and the like is asked for, and how much may be used at most.
      affinity               Where the pod should go, must go, or must not go.
      nodeAffinity           Which nodes fit, by their labels.
      podAffinity            Near which other pods it should be.
      podAntiAffinity        Away from which other pods it should be.
      podAffinityTerm        Which other pods count, and what near means.
      securityContext        As which user and with which rights it runs.
      capabilities           Which rights of the kernel are added, and which are taken away.
      seLinuxOptions         The labels of SELinux.
      seccompProfile         Which calls of the kernel are open.
      appArmorProfile        The profile of AppArmor.
      windowsOptions         What is meant for Windows only.
      livenessProbe          How to find out that the container hangs; then it is restarted.
      readinessProbe         How to find out that the container can serve; until then services leave it out.
      startupProbe           How to find out that the container has started; until then the other probes wait.
      lifecycle              What runs right after the start and right before the end.
      postStart              What runs right after the start.
      preStop                What runs right before the end.
      exec                   A command in the container; it is well when it ends with 0.
      httpGet                A request by HTTP; it is well when the answer is from 200 to 399.
      tcpSocket              A port; it is well when somebody listens.
      dnsConfig              Name servers and search domains beside those of dnsPolicy.
      os                     The operating system that the containers are made for.
      valueFrom              Where the value comes from, when it is not written here.
      fieldRef               A field of the pod.
      resourceFieldRef       A request or limit of the container.
      configMapKeyRef        A key of a ConfigMap in the pod's namespace.
      secretKeyRef           A key of a Secret in the pod's namespace.
      configMapRef           A ConfigMap in the pod's namespace.
      secretRef              A Secret.
      configMap              A ConfigMap in the pod's namespace.
      secret                 A Secret in the pod's namespace.
      downwardAPI            Fields of the pod.
      serviceAccountToken    A token of the pod's service account.
      state                  What the container does now.
      lastState              How the container ended before it was restarted.
      sessionAffinityConfig  How long clients keep their pod.
      loadBalancer           Where the load balancer can be reached.
      defaultBackend         Who gets what no rule takes.
      backend                Who gets the request.
      service                A service, and its port.
      port                   A port, by its number or its name.
      ipBlock                A range of addresses.
      scaleTargetRef         What is scaled.
      behavior               How fast it may grow and shrink.
      scaleUp                How fast it may grow.
      scaleDown              How fast it may shrink.
      target                 The value to be kept.
      metric                 What is measured.
      roleRef                The role that is given. It cannot be changed.
      aggregationRule        Roles whose rules are taken over, by their labels.
      claimRef               The claim that has the volume.
      dataSource             What the volume is filled with at first.
      dataSourceRef          What the volume is filled with at first; kinds of others too.
      involvedObject         What it happened to.
      regarding              What it happened to.
      source                 Who tells of it.
      series                 How often it has happened, and when last.
      podFailurePolicy       Which ends of pods count as failures, and which end the job.
      successPolicy          When the job is done although not all of its pods are.
      nodeInfo               Versions of kernel, operating system, runtime and agent.
      names                  How the resource is called.
      conversion             How objects of one version become those of another.
      schema                 What objects of this version look like.
      openAPIV3Schema        What objects of this version look like.
      subresources           Whether there are status and scale.
      """;

  private static final Map<String, String> TEXTS = new HashMap<>();

  static {
    TABLE.lines().map(line -> line.split(" +", 2)).forEach(row -> TEXTS.put(row[0], row[1]));
  }

  private StructFields() {}

  /** Empty where nothing is known. */
  static String text(String field) {
    return TEXTS.getOrDefault(field, "");
  }
}
