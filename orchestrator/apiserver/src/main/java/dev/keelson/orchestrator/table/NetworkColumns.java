package dev.keelson.orchestrator.table;

import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.core.v1.Endpoints;
import dev.keelson.orchestrator.types.core.v1.LoadBalancerStatus;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.types.networking.v1.IPAddress;
import dev.keelson.orchestrator.types.networking.v1.Ingress;
import dev.keelson.orchestrator.types.networking.v1.IngressClass;
import dev.keelson.orchestrator.types.networking.v1.IngressClassParametersReference;
import dev.keelson.orchestrator.types.networking.v1.IngressRule;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicy;
import dev.keelson.orchestrator.types.networking.v1.ServiceCIDR;
import java.util.ArrayList;
import java.util.List;

/** The columns of services and their addresses, endpoints, ingresses and network policies. */
public final class NetworkColumns {
  /** The number of addresses, hosts or ports that a cell shows. */
  private static final int SHOWN_MAX = 3;

  public static final TableConverter SERVICE = Columns.named(Service::of)
      .text("Type", service -> service.spec().typeText())
      .text("Cluster-IP", NetworkColumns::clusterIp)
      .text("External-IP", NetworkColumns::externalIp)
      .text("Port(s)", NetworkColumns::servicePorts)
      .age()
      .text("Selector", service -> Cells.labels(service.spec().selector())).wide().table();
  public static final TableConverter ENDPOINTS = Columns.named(Endpoints::of)
      .text("Endpoints", NetworkColumns::endpoints)
      .age().table();
  public static final TableConverter ENDPOINT_SLICE = Columns.named(EndpointSlice::of)
      .text("AddressType", EndpointSlice::addressTypeText)
      .text("Ports", NetworkColumns::slicePorts)
      .text("Endpoints", NetworkColumns::sliceEndpoints)
      .age().table();
  public static final TableConverter INGRESS = Columns.named(Ingress::of)
      .text("Class", NetworkColumns::ingressClass)
      .text("Hosts", NetworkColumns::hosts)
      .text("Address", ingress -> addresses(LoadBalancerStatus.of(ingress.status().loadBalancer().json())))
      .text("Ports", ingress -> ingress.spec().tls().isEmpty() ? "80" : "80, 443")
      .age().table();
  public static final TableConverter INGRESS_CLASS = Columns.named(IngressClass::of)
      .text("Controller", ingressClass -> ingressClass.spec().controller())
      .text("Parameters", ingressClass -> parameters(ingressClass.spec().parameters()))
      .age().table();
  public static final TableConverter NETWORK_POLICY = Columns.named(NetworkPolicy::of)
      .text("Pod-Selector", Cells.NONE, policy -> LabelSelector.of(policy.spec().podSelector()).toString())
      .age().table();

  public static final TableConverter IP_ADDRESS = Columns.named(IPAddress::of)
      .text("ParentRef", NetworkColumns::parent).table();
  public static final TableConverter SERVICE_CIDR = Columns.named(ServiceCIDR::of)
      .text("CIDRs", range -> String.join(",", range.spec().cidrs()))
      .age().table();

  private NetworkColumns() {}

  /** Formats the parent like {@code services/default/web}. */
  private static String parent(IPAddress address) {
    var parent = address.spec().parentRef();
    if (!parent.isPresent()) {
      return Cells.NONE;
    }
    var group = parent.group();
    var namespace = parent.namespace();
    return parent.resource() + (group.isEmpty() ? "" : "." + group)
        + (namespace.isEmpty() ? "" : "/" + namespace) + "/" + parent.name();
  }

  private static String clusterIp(Service service) {
    var first = service.spec().clusterIPs().stream().findFirst().orElse("");
    return first.isEmpty() ? Cells.or(service.spec().clusterIP(), Cells.NONE) : first;
  }

  private static String externalIp(Service service) {
    var externalIps = service.spec().externalIPs();
    return switch (service.spec().type()) {
      case EXTERNAL_NAME -> service.spec().externalName();
      case LOAD_BALANCER -> loadBalancerIps(addresses(service.status().loadBalancer()), externalIps);
      default -> Cells.orNone(String.join(",", externalIps));
    };
  }

  private static String loadBalancerIps(String balancer, List<String> externalIps) {
    var all = new ArrayList<String>();
    if (!balancer.isEmpty()) {
      all.add(balancer);
    }
    all.addAll(externalIps);
    return all.isEmpty() ? "<pending>" : String.join(",", all);
  }

  private static String addresses(LoadBalancerStatus balancer) {
    return String.join(",",
        balancer.ingress().stream().map(item -> Cells.or(item.ip(), item.hostname())).distinct().toList());
  }

  private static String servicePorts(Service service) {
    var ports = new ArrayList<String>();
    for (var port : service.spec().ports()) {
      var node = port.nodePort();
      ports.add(port.port() + (node > 0 ? ":" + node : "") + "/" + port.protocolText());
    }
    return Cells.orNone(String.join(",", ports));
  }

  private static String endpoints(Endpoints endpoints) {
    var all = new ArrayList<String>();
    for (var subset : endpoints.subsets()) {
      for (var address : subset.addresses()) {
        var ip = address.ip();
        if (subset.ports().isEmpty()) {
          all.add(ip);
        }
        subset.ports().forEach(port -> all.add(hostPort(ip, port.port())));
      }
    }
    return Cells.joinTruncated(all, SHOWN_MAX, ",");
  }

  private static String hostPort(String ip, long port) {
    return ip.contains(":") ? "[" + ip + "]:" + port : ip + ":" + port;
  }

  private static String slicePorts(EndpointSlice slice) {
    var all = slice.ports().stream().map(port -> Cells.or(port.port(), "*")).toList();
    return all.isEmpty() ? Cells.UNSET : Cells.joinTruncated(all, SHOWN_MAX, ",");
  }

  private static String sliceEndpoints(EndpointSlice slice) {
    var all = new ArrayList<String>();
    slice.endpoints().forEach(endpoint -> all.addAll(endpoint.addresses()));
    return all.isEmpty() ? Cells.UNSET : Cells.joinTruncated(all, SHOWN_MAX, ",");
  }

  private static String ingressClass(Ingress ingress) {
    var annotated = Cells.orNone(ingress.annotation("kubernetes.io/ingress.class"));
    return Cells.or(ingress.spec().ingressClassName().orElse(""), annotated);
  }

  private static String hosts(Ingress ingress) {
    var hosts = ingress.spec().rules().stream().map(IngressRule::host).filter(host -> !host.isEmpty()).toList();
    return hosts.isEmpty() ? "*" : Cells.joinTruncated(hosts, SHOWN_MAX, ",");
  }

  private static String parameters(IngressClassParametersReference parameters) {
    if (!parameters.isPresent()) {
      return Cells.NONE;
    }
    var group = parameters.apiGroup().orElse("");
    return parameters.kind() + (group.isEmpty() ? "" : "." + group) + "/"
        + parameters.name();
  }
}
