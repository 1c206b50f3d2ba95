package dev.keelson.orchestrator.program;

import dev.keelson.orchestrator.admission.plugin.PluginFlags;
import dev.keelson.orchestrator.authn.LockOuts;
import dev.keelson.orchestrator.operations.encryption.EncryptionFlags;
import dev.keelson.orchestrator.pki.KeyFlags;
import dev.keelson.orchestrator.program.audit.AuditFlags;
import dev.keelson.orchestrator.relay.AddressPolicy;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import dev.keelson.orchestrator.server.AccessSettings;
import dev.keelson.orchestrator.server.ApiSettings;
import dev.keelson.orchestrator.server.Restrictions;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.orchestrator.zpages.FlagValues;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The supported flags of kube-apiserver. */
final class ApiFlags {
  @Option(names = "--bind-address", paramLabel = "IP", defaultValue = "0.0.0.0",
      description = "IP address on which to serve the Kubernetes API (default: ${DEFAULT-VALUE}).")
  String bindAddress = "0.0.0.0";

  @Option(names = "--secure-port", paramLabel = "PORT", defaultValue = "6443",
      description = "HTTPS port of the Kubernetes API (default: ${DEFAULT-VALUE}).")
  int securePort = 6443;

  @Option(names = "--advertise-address", paramLabel = "IP",
      description = "IP address to advertise to the cluster's nodes and other servers (default: an address of this"
          + " host).")
  @Nullable String advertiseAddress;

  @Option(names = "--cert-dir", paramLabel = "DIR",
      description = "Directory for keys and certificates; missing ones are generated (default: pki in the data"
          + " directory, or ./keelson-pki for keelson apiserver).")
  @Nullable Path certDir;

  @Option(names = "--write-kubeconfig", paramLabel = "FILE",
      description = "Path to which the administrator's kubeconfig is written (default: admin.conf in --cert-dir).")
  @Nullable Path kubeconfig;

  @Option(names = "--client-ca-file", paramLabel = "FILE",
      description = "CA bundle for verifying client certificates (default: the cluster's CA in --cert-dir).")
  @Nullable Path clientCaFile;

  @Option(names = "--tls-cert-file", paramLabel = "FILE",
      description = "Serving certificate of the API server (default: generated in --cert-dir).")
  @Nullable Path tlsCertFile;

  @Option(names = "--tls-private-key-file", paramLabel = "FILE", description = "Private key for --tls-cert-file.")
  @Nullable Path tlsPrivateKeyFile;

  @Option(names = "--service-account-key-file", paramLabel = "FILE",
      description = "Keys for verifying service account tokens; may be repeated (default: generated in --cert-dir).")
  List<Path> serviceAccountKeyFiles = new ArrayList<>();

  @Option(names = "--service-account-signing-key-file", paramLabel = "FILE",
      description = "Private key for signing service account tokens (default: generated in --cert-dir).")
  @Nullable Path serviceAccountSigningKeyFile;

  @Option(names = "--service-account-issuer", paramLabel = "URL",
      defaultValue = "https://kubernetes.default.svc.cluster.local",
      description = "Issuer (iss claim) of service account tokens (default: ${DEFAULT-VALUE}).")
  String serviceAccountIssuer = "https://kubernetes.default.svc.cluster.local";

  @Option(names = "--token-auth-file", paramLabel = "FILE",
      description = "CSV file of static bearer tokens, one per line: token,user,uid,\"group1,group2\".")
  @Nullable Path tokenAuthFile;

  @Option(names = "--anonymous-auth", paramLabel = "BOOL", arity = "0..1", defaultValue = "true",
      fallbackValue = "true",
      description = "Accept requests without credentials as the user system:anonymous (default: ${DEFAULT-VALUE}).")
  boolean anonymousAuth = true;

  @Option(names = "--authorization-mode", paramLabel = "MODE", split = ",", defaultValue = "Node,RBAC",
      description = "Ordered list of authorizers: Node, RBAC, ABAC, Webhook, AlwaysAllow, AlwaysDeny (default:"
          + " ${DEFAULT-VALUE}).")
  List<String> authorizationModes = List.of("Node", "RBAC");

  @Option(names = "--authorization-policy-file", paramLabel = "FILE",
      description = "Policy file for --authorization-mode=ABAC.")
  @Nullable Path authorizationPolicyFile;

  @Option(names = "--enable-admission-plugins", paramLabel = "NAME", split = ",",
      description = "Admission plugins to enable in addition to the default ones.")
  List<String> enabledPlugins = new ArrayList<>();

  @Option(names = "--disable-admission-plugins", paramLabel = "NAME", split = ",",
      description = "Default admission plugins to disable.")
  List<String> disabledPlugins = new ArrayList<>();

  @Option(names = "--service-cluster-ip-range", paramLabel = "CIDR", defaultValue = "10.96.0.0/12",
      description = "IP range for the cluster IPs of Services; for dual-stack, two ranges separated by a comma"
          + " (default: ${DEFAULT-VALUE}).")
  String serviceRange = "10.96.0.0/12";

  @Option(names = "--service-node-port-range", paramLabel = "FROM-TO", defaultValue = "30000-32767",
      description = "Port range for NodePort Services (default: ${DEFAULT-VALUE}).")
  String nodePortRange = "30000-32767";

  @Option(names = "--proxy-to-loopback", paramLabel = "BOOL", arity = "0..1", defaultValue = "false",
      fallbackValue = "true",
      description = "Allow the node, pod and service proxies of the API to connect to loopback addresses; for test"
          + " clusters on one machine (default: ${DEFAULT-VALUE}).")
  boolean proxyToLoopback;

  @Option(names = "--runtime-config", paramLabel = "NAME=BOOL", split = ",",
      description = "Enable or disable built-in APIs. NAME is api/all, api/ga, api/beta, GROUP/VERSION or"
          + " GROUP/VERSION/RESOURCE (default: all enabled).")
  List<String> runtimeConfig = new ArrayList<>();

  @Option(names = "--list-removed-versions", paramLabel = "BOOL", arity = "0..1", defaultValue = "true",
      fallbackValue = "true",
      description = "Show API versions that Kubernetes has removed to all clients, not only to kubectl"
          + " (default: ${DEFAULT-VALUE}).")
  boolean listRemovedVersions = true;

  @Option(names = "--enable-bootstrap-token-auth", paramLabel = "BOOL", arity = "0..1", defaultValue = "true",
      fallbackValue = "true",
      description = "Allow nodes to join with a bootstrap token (default: ${DEFAULT-VALUE}).")
  boolean bootstrapTokens = true;

  @Option(names = "--fencing-namespaces", paramLabel = "NAME", split = ",",
      description = "Namespaces whose pods may request fencing, which can reset their machine in an outage (default:"
          + " all).")
  List<String> fencingNamespaces = new ArrayList<>();

  /** Accepted because kubeadm's manifests set it. Pod Security admission controls this for each namespace. */
  @Option(names = "--allow-privileged", paramLabel = "BOOL", arity = "0..1", defaultValue = "true",
      fallbackValue = "true",
      description = "Has no effect, and must be true. To forbid privileged containers, set the namespace label"
          + " pod-security.kubernetes.io/enforce.")
  boolean allowPrivileged = true;

  @Mixin
  ReleaseFlag emulated = new ReleaseFlag();

  @Mixin
  CertificateNames names = new CertificateNames();

  @Mixin
  ShutdownFlags shutdown = new ShutdownFlags();

  @Mixin
  KubeletFlags kubelet = new KubeletFlags();

  @Mixin
  FlowFlags flow = new FlowFlags();

  @Mixin
  FrontProxyFlags frontProxy = new FrontProxyFlags();

  @Mixin
  SingleSignOnFlags singleSignOn = new SingleSignOnFlags();

  @Mixin
  ConsoleFlags console = new ConsoleFlags();

  @Mixin
  AuditFlags audit = new AuditFlags();

  @Mixin
  HistoryFlags history = new HistoryFlags();

  @Mixin
  EncryptionFlags encryption = new EncryptionFlags();

  /** Only {@code keelson server} fills it. */
  final LockOuts lockOuts = new LockOuts();

  private boolean reservesDnsAddress = true;
  private boolean ownDevicePools;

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
    encryption.check();
    var address = new InetSocketAddress(bindAddress, securePort);
    var admission = new PluginFlags(Set.copyOf(enabledPlugins), Set.copyOf(disabledPlugins));
    return new ApiSettings(address, advertised() + ":" + securePort, serviceRange, nodePortRange, admission, access(),
        new Restrictions(lockOuts, ownDevicePools, fencingNamespaces),
        runtime(), flow.settings(), kubelet.trust(), new AddressPolicy(store, proxyToLoopback), audit.settings(),
        history.settings(), reservesDnsAddress, () -> FlagValues.of(this));
  }

  /** With {@code --disable=dns}, the Service kube-dns is the user's to create. */
  void setReservesDnsAddress(boolean reserves) {
    reservesDnsAddress = reserves;
  }

  void setOwnDevicePools(boolean required) {
    ownDevicePools = required;
  }

  /** Returns a warning for each flag that is accepted, but has no effect. */
  List<String> warnings() {
    return Stream.concat(singleSignOn.warning().stream(), audit.warnings()).toList();
  }

  private RuntimeConfig runtime() throws IOException {
    try {
      return RuntimeConfig.of(runtimeConfig).emulating(emulated.release()).listingRemoved(listRemovedVersions);
    } catch (IllegalArgumentException invalid) {
      throw new IOException(invalid.getMessage(), invalid);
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

  private AccessSettings access() throws IOException {
    var signOn = singleSignOn.settings(serviceAccountIssuer, authorizationModes, authorizationPolicyFile);
    return new AccessSettings(serviceAccountIssuer, Optional.ofNullable(tokenAuthFile), anonymousAuth,
        authorizationModes, Optional.ofNullable(authorizationPolicyFile), bootstrapTokens, frontProxy.headers(),
        signOn, console.settings(signOn));
  }

  /** The address of the service {@code kubernetes}: the first of the range. */
  InetAddress firstServiceAddress() throws UnknownHostException {
    var network = InetAddress.getByName(serviceRange.replaceFirst("/.*", "")).getAddress();
    network[network.length - 1]++;
    return InetAddress.getByAddress(network);
  }

  Path adminKubeconfig(Path certDir) {
    return kubeconfig == null ? certDir.resolve("admin.conf") : kubeconfig;
  }
}
