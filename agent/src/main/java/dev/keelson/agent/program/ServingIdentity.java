package dev.keelson.agent.program;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.cgroup.CgroupDriver;
import dev.keelson.agent.node.join.ServingCertificate;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.pki.ServingNames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;

/** The server certificate of a node, and the authority of its clients' certificates. */
final class ServingIdentity {
  private final AgentSettings settings;

  ServingIdentity(AgentSettings settings) {
    this.settings = settings;
  }

  InetSocketAddress listen() {
    return new InetSocketAddress(InetAddress.ofLiteral(settings.address()), settings.port());
  }

  ServingCertificate certificate(ApiClient client, ServingCertificate.Requests requests) throws IOException {
    var names = new ServingNames(
        List.of(settings.name()), settings.addresses().stream().map(InetAddress::ofLiteral).toList());
    return new ServingCertificate(new ServingCertificate.Settings(
        settings.name(), names, settings.data().resolve("pki/serving.pem"), authorities(), requests),
        client, ForwardClock.SYSTEM);
  }

  /** The CA of the cluster's servers is also that of its users. */
  List<X509Certificate> authorities() throws IOException {
    return Kubeconfig.authorities(settings.cluster().kubeconfigs().getFirst());
  }

  ObjectNode configuration(CgroupDriver driver) {
    var configuration = JsonNodeFactory.instance.objectNode();
    configuration.putObject("kubeletconfig").put("port", settings.port()).put("maxPods", settings.limits().podsMax())
        .put("clusterDomain", settings.cluster().domain()).putArray("clusterDNS").add(settings.cluster().dns());
    var kubelet = configuration.withObjectProperty("kubeletconfig");
    settings.limits().eviction().describe(kubelet);
    settings.cgroups().describe(kubelet.put("cgroupDriver", driver.toString()));
    settings.taints().forEach(taint -> kubelet.withArrayProperty("registerWithTaints").add(taint.json()));
    settings.containers().options().describe(configuration.withObjectProperty("kubeletconfig"));
    return configuration;
  }
}
