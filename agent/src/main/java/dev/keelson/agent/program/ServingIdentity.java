package dev.keelson.agent.program;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.cgroup.CgroupDriver;
import dev.keelson.agent.node.join.ServingCertificate;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.types.kubelet.v1beta1.KubeletConfiguration;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;

/** Provides the settings of the kubelet API: its address, serving certificate, client CAs and {@code /configz}. */
final class ServingIdentity {
  private final AgentSettings settings;

  ServingIdentity(AgentSettings settings) {
    this.settings = settings;
  }

  InetSocketAddress listenAddress() {
    return new InetSocketAddress(InetAddress.ofLiteral(settings.address()), settings.port());
  }

  ServingCertificate certificate(ApiClient client, ServingCertificate.Requests requests) throws IOException {
    var names = new ServingNames(
        List.of(settings.name()), settings.addresses().stream().map(InetAddress::ofLiteral).toList());
    return new ServingCertificate(new ServingCertificate.Settings(
        settings.name(), names, settings.data().resolve("pki/serving.pem"), caCertificates(), requests),
        client, ForwardClock.SYSTEM);
  }

  /** Returns the CAs for client certificates: those of the kubeconfig, since one CA signs servers and users. */
  List<X509Certificate> caCertificates() throws IOException {
    return Kubeconfig.authorities(settings.cluster().kubeconfigs().getFirst());
  }

  ObjectNode configuration(CgroupDriver driver) {
    var kubelet = KubeletConfiguration.empty().setPort(settings.port()).setMaxPods(settings.limits().podsMax())
        .setClusterDomain(settings.cluster().domain()).setClusterDNS(List.of(settings.cluster().dns()));
    settings.limits().eviction().describe(kubelet);
    settings.cgroups().describe(kubelet.setCgroupDriver(driver.toString()));
    settings.taints().forEach(taint -> kubelet.editRegisterWithTaints().add(taint.toTaint()));
    settings.containers().options().describe(kubelet);
    return JsonNodeFactory.instance.objectNode().set("kubeletconfig", kubelet.json());
  }
}
