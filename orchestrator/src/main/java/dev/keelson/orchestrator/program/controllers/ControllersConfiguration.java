package dev.keelson.orchestrator.program.controllers;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.GoDuration;
import dev.keelson.orchestrator.client.election.ElectionTimes;
import dev.keelson.orchestrator.object.ObjectKey;

/** Builds the {@code /configz} of {@code keelson controllers}, as a partial KubeControllerManagerConfiguration. */
public final class ControllersConfiguration {
  private ControllersConfiguration() {}

  public static ObjectNode of(ControllerSettings settings, boolean elects, boolean ownAccounts) {
    var configz = JsonNodeFactory.instance.objectNode();
    var configuration = configz.putObject("kubecontrollermanager.config.k8s.io");
    var generic = configuration.putObject("Generic");
    generic.set("LeaderElection", election(elects, Controllers.LEASE));
    settings.controllers().forEach(generic.putArray("Controllers")::add);
    configuration.putObject("KubeCloudShared")
        .put("UseServiceAccountCredentials", ownAccounts)
        .put("AllocateNodeCIDRs", settings.clusterCidr().isPresent())
        .put("ClusterCIDR", settings.clusterCidr().orElse(""));
    configuration.putObject("CSRSigningController")
        .put("ClusterSigningDuration", GoDuration.format(settings.keys().signedFor()));
    return configz;
  }

  /** Returns the leader election settings, as both the controllers and the scheduler show them. */
  public static ObjectNode election(boolean elects, ObjectKey lease) {
    var times = ElectionTimes.DEFAULT;
    return JsonNodeFactory.instance.objectNode().put("LeaderElect", elects)
        .put("LeaseDuration", GoDuration.format(times.lease()))
        .put("RenewDeadline", GoDuration.format(times.renewDeadline()))
        .put("RetryPeriod", GoDuration.format(times.retry()))
        .put("ResourceLock", "leases").put("ResourceName", lease.name()).put("ResourceNamespace", lease.namespace());
  }
}
