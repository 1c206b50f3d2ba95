package dev.keelson.orchestrator.program;

import dev.keelson.orchestrator.admission.plugin.Choice;
import dev.keelson.orchestrator.pki.KeyFlags;
import dev.keelson.orchestrator.relay.AddressPolicy;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import dev.keelson.orchestrator.server.AccessSettings;
import dev.keelson.orchestrator.server.ApiSettings;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.serving.http.HostAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The supported flags of kube-apiserver. */
final class ApiFlags {
  @Option(names = "--bind-address", paramLabel = "IP", defaultValue = "0.0.0.0",
      description = "Where the API is served (default: ${DEFAULT-VALUE}).")
  String bindAddress = "0.0.0.0";

  @Option(names = "--secure-port", paramLabel = "PORT", defaultValue = "6443",
      description = "The port of the API, always with TLS (default: ${DEFAULT-VALUE}).")
  int securePort = 6443;

  @Option(names = "--advertise-address", paramLabel = "IP",
      description = "The address that members of the cluster reach this server at (default: of this host).")
  @Nullable String advertiseAddress;

  @Option(names = "--cert-dir", paramLabel = "DIR",
      description = "Keys and certificates; what is missing is made (default: pki in the data directory).")
  @Nullable Path certDir;

  @Option(names = "--write-kubeconfig", paramLabel = "FILE",
      description = "The administrator's kubeconfig for this server (default: admin.conf beside the keys).")
  @Nullable Path kubeconfig;

  @Option(names = "--client-ca-file", paramLabel = "FILE",
      description = "Who signs users' certificates (default: an authority of our own).")
  @Nullable Path clientCaFile;

  @Option(names = "--tls-cert-file", paramLabel = "FILE", description = "The server's certificate.")
  @Nullable Path tlsCertFile;

  @Option(names = "--tls-private-key-file", paramLabel = "FILE", description = "The server's key.")
  @Nullable Path tlsPrivateKeyFile;

  @Option(names = "--service-account-key-file", paramLabel = "FILE",
      description = "Verifies tokens of service accounts; may come again.")
  List<Path> serviceAccountKeyFiles = new ArrayList<>();

  @Option(names = "--service-account-signing-key-file", paramLabel = "FILE",
      description = "Signs tokens of service accounts.")
  @Nullable Path serviceAccountSigningKeyFile;

  @Option(names = "--service-account-issuer", paramLabel = "URL",
      defaultValue = "https://kubernetes.default.svc.cluster.local",
      description = "Names this cluster in tokens (default: ${DEFAULT-VALUE}).")
  String serviceAccountIssuer = "https://kubernetes.default.svc.cluster.local";

  @Option(names = "--token-auth-file", paramLabel = "FILE",
      description = "Static tokens, a line each: token,user,uid,\"group1,group2\".")
  @Nullable Path tokenAuthFile;

  @Option(names = "--anonymous-auth", paramLabel = "BOOL", arity = "0..1", defaultValue = "true",
      fallbackValue = "true",
      description = "Whether requests without credentials are system:anonymous's (default: ${DEFAULT-VALUE}).")
  boolean anonymousAuth = true;

  @Option(names = "--authorization-mode", paramLabel = "MODE", split = ",", defaultValue = "Node,RBAC",
      description = "Who decides, in order: Node, RBAC, ABAC, AlwaysAllow, AlwaysDeny (default: ${DEFAULT-VALUE}).")
  List<String> authorizationModes = List.of("Node", "RBAC");

  @Option(names = "--authorization-policy-file", paramLabel = "FILE", description = "The policy of ABAC.")
  @Nullable Path authorizationPolicyFile;

  @Option(names = "--enable-admission-plugins", paramLabel = "NAME", split = ",",
      description = "Plugins to add to those that are on by default.")
  List<String> enabledPlugins = new ArrayList<>();

  @Option(names = "--disable-admission-plugins", paramLabel = "NAME", split = ",",
      description = "Plugins to take away from those that are on by default.")
  List<String> disabledPlugins = new ArrayList<>();

  @Option(names = "--service-cluster-ip-range", paramLabel = "CIDR", defaultValue = "10.96.0.0/12",
      description = "Addresses of services; after a comma, those of the other IP family (default: ${DEFAULT-VALUE}).")
  String serviceRange = "10.96.0.0/12";

  @Option(names = "--service-node-port-range", paramLabel = "FROM-TO", defaultValue = "30000-32767",
      description = "Ports of services on nodes (default: ${DEFAULT-VALUE}).")
  String nodePortRange = "30000-32767";

  @Option(names = "--proxy-to-loopback", paramLabel = "BOOL", arity = "0..1", defaultValue = "false",
      fallbackValue = "true",
      description = "Whether proxies of nodes, pods and services reach what listens on this machine alone: for a"
          + " cluster that tests run on one machine (default: ${DEFAULT-VALUE}).")
  boolean proxyToLoopback;

  @Option(names = "--runtime-config", paramLabel = "NAME=BOOL", split = ",",
      description = "Built-in versions and resources to serve or not: api/all, api/ga, api/beta, GROUP/VERSION,"
          + " GROUP/VERSION/RESOURCE (default: all).")
  List<String> runtimeConfig = new ArrayList<>();

  @Option(names = "--enable-bootstrap-token-auth", paramLabel = "BOOL", arity = "0..1", defaultValue = "true",
      fallbackValue = "true",
      description = "Whether nodes may join with a token (default: ${DEFAULT-VALUE}).")
  boolean bootstrapTokens = true;

  /** Manifests of kubeadm have it. A namespace's own rules say more than one switch for the whole cluster. */
  @Option(names = "--allow-privileged", paramLabel = "BOOL", arity = "0..1", defaultValue = "true",
      fallbackValue = "true",
      description = "Has no effect, and must be true: labels of a namespace forbid privileged containers"
          + " (pod-security.kubernetes.io/enforce).")
  boolean allowPrivileged = true;

  @Mixin
  CertificateNames names = new CertificateNames();

  @Mixin
  KubeletFlags kubelet = new KubeletFlags();

  @Mixin
  FrontProxyFlags frontProxy = new FrontProxyFlags();

  KeyFlags keys() {
    return new KeyFlags(Optional.ofNullable(clientCaFile), Optional.ofNullable(tlsCertFile),
        Optional.ofNullable(tlsPrivateKeyFile), serviceAccountKeyFiles,
        Optional.ofNullable(serviceAccountSigningKeyFile), frontProxy.files());
  }

  /** @param store the addresses of the store, to which no request may be forwarded */
  ApiSettings settings(List<InetSocketAddress> store) throws IOException {
    if (!allowPrivileged) {
      throw new IOException("--allow-privileged=false has no effect here: label the namespaces that must not have"
          + " privileged containers with pod-security.kubernetes.io/enforce=baseline");
    }
    if (tlsCertFile != null && !names.given().isEmpty()) {
      throw new IOException("--tls-san cannot add names to the certificate of --tls-cert-file: put them into that"
          + " certificate, or remove one of the two flags");
    }
    var address = new InetSocketAddress(bindAddress, securePort);
    var admission = new Choice(Set.copyOf(enabledPlugins), Set.copyOf(disabledPlugins));
    return new ApiSettings(address, advertised() + ":" + securePort, serviceRange, nodePortRange, admission, access(),
        runtime(), kubelet.trust(), new AddressPolicy(store, proxyToLoopback));
  }

  private RuntimeConfig runtime() throws IOException {
    try {
      return RuntimeConfig.of(runtimeConfig);
    } catch (IllegalArgumentException wrong) {
      throw new IOException(wrong.getMessage(), wrong);
    }
  }

  /** Where members of the cluster reach this server. */
  String advertised() {
    return advertiseAddress == null ? HostAddress.advertised(bindAddress) : advertiseAddress;
  }

  /** Like {@link #advertised}, but loopback for a server that listens nowhere else. */
  String reachableAddress() {
    var bound = IpSyntax.parse(bindAddress);
    return advertiseAddress == null && bound.filter(InetAddress::isLoopbackAddress).isPresent()
        ? bindAddress : advertised();
  }

  String advertisedUrl() {
    var address = reachableAddress();
    return "https://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + securePort;
  }

  private AccessSettings access() {
    return new AccessSettings(serviceAccountIssuer, Optional.ofNullable(tokenAuthFile), anonymousAuth,
        authorizationModes, Optional.ofNullable(authorizationPolicyFile), bootstrapTokens, frontProxy.headers());
  }

  /** The address of the service {@code kubernetes}: the first of the range. */
  InetAddress firstServiceAddress() throws UnknownHostException {
    var network = InetAddress.getByName(serviceRange.replaceFirst("/.*", "")).getAddress();
    network[network.length - 1]++;
    return InetAddress.getByAddress(network);
  }
}
