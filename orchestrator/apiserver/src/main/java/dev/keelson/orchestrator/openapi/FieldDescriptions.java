package dev.keelson.orchestrator.openapi;

import java.util.HashMap;
import java.util.Map;

/** Keelson's own descriptions of fields that hold structs, by field name. {@link Descriptions} lacks them. */
final class FieldDescriptions {
  private static final String TABLE = """
      metadata               Standard object's metadata. It has the name, labels and annotations.
      spec                   The desired state.
      status                 The most recently observed state. Set by the system; read-only.
      template               The template from which new objects are created.
      jobTemplate            The template from which new Jobs are created.
      volumeClaimTemplate    The template of the volume's claim, which is named after the pod and the volume.
      selector               Selects objects by their labels.
      labelSelector          Selects objects by their labels.
      namespaceSelector      Selects namespaces by their labels.
      objectSelector         Selects objects by their labels.
      podSelector            Selects pods by their labels.
      scopeSelector          Selects the scopes of pods or claims that the quota applies to.
      strategy               The strategy for replacing old pods with new ones.
      updateStrategy         The strategy for replacing old pods with new ones.
      rollingUpdate          Parameters of a rolling update, such as the number of unavailable or extra pods.
      resources              Requests and limits for resources such as CPU, memory and storage.
      affinity               The pod's scheduling constraints.
      nodeAffinity           Restricts or prefers nodes by their labels.
      podAffinity            Rules for scheduling the pod near other pods.
      podAntiAffinity        Rules for scheduling the pod away from other pods.
      podAffinityTerm        A set of pods, and the topology key that defines co-location with them.
      securityContext        Security settings, such as the user and the privileges to run with.
      capabilities           Linux capabilities to add or drop.
      seLinuxOptions         The SELinux context to apply.
      seccompProfile         The seccomp profile, which restricts system calls.
      appArmorProfile        The AppArmor profile to apply.
      windowsOptions         Settings that apply only on Windows.
      livenessProbe          Periodic probe of liveness. The container is restarted if it fails.
      readinessProbe         Periodic probe of readiness. The pod is removed from Service endpoints while it fails.
      startupProbe           Probe of startup. No other probe runs until it succeeds.
      lifecycle              Hooks that run after the container starts and before it is stopped.
      postStart              A hook that runs immediately after the container starts.
      preStop                A hook that runs immediately before the container is stopped.
      exec                   A command to run in the container. Exit status 0 means success.
      httpGet                An HTTP GET request. A status from 200 to 399 means success.
      tcpSocket              A TCP port to connect to. An accepted connection means success.
      dnsConfig              Name servers, search domains and options in addition to those of dnsPolicy.
      os                     The operating system of the pod's containers.
      valueFrom              The source of the value. Cannot be used together with value.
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
      state                  The current state of the container.
      lastState              The state in which the container last terminated.
      sessionAffinityConfig  Session affinity settings, such as the timeout.
      loadBalancer           The addresses of the load balancer.
      defaultBackend         The backend for requests that match no rule.
      backend                The backend that receives the request.
      service                A reference to a Service and its port.
      port                   A port, by its number or its name.
      ipBlock                A range of IP addresses.
      scaleTargetRef         The object to scale.
      behavior               Limits on the rate of scaling up and down.
      scaleUp                The policy for scaling up.
      scaleDown              The policy for scaling down.
      target                 The target value or object.
      metric                 Identifies the metric.
      roleRef                The role to grant. Immutable.
      aggregationRule        Selects, by their labels, the ClusterRoles whose rules this role combines.
      claimRef               The claim that is bound to the volume.
      dataSource             The source of the volume's initial data.
      dataSourceRef          The source of the volume's initial data; may be a custom resource.
      involvedObject         The object that the event is about.
      regarding              The object that the event is about.
      source                 The source, such as the component that reported the event.
      series                 The count and the last occurrence of a repeating event.
      podFailurePolicy       Rules that decide which pod failures are counted, ignored, or fail the Job.
      successPolicy          Rules for declaring the Job successful before all of its pods have succeeded.
      nodeInfo               Versions of the node's kernel, operating system, container runtime and agent.
      names                  The names of the custom resource and its kind.
      conversion             How objects are converted between versions.
      schema                 The schema that validates objects of this version.
      openAPIV3Schema        The OpenAPI v3 schema that validates objects of this version.
      subresources           The status and scale subresources of this version.
      """;

  private static final Map<String, String> TEXTS = new HashMap<>();

  static {
    TABLE.lines().map(line -> line.split(" +", 2)).forEach(row -> TEXTS.put(row[0], row[1]));
  }

  private FieldDescriptions() {}

  /** Returns the description, or "" if there is none. */
  static String text(String field) {
    return TEXTS.getOrDefault(field, "");
  }
}
