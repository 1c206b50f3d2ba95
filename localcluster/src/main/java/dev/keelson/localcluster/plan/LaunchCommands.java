package dev.keelson.localcluster.plan;

import static dev.keelson.localcluster.plan.Scripts.quote;

import dev.keelson.serving.owner.OwnerQueries;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Builds the command lines of servers and agents. In a node they are scripts, which users can read and edit. */
final class LaunchCommands {
  /** The settings that are flags of the servers, with the same names. */
  static final List<Setting> SERVER_FLAGS = List.of(Setting.POD_NETWORK, Setting.DISABLE_NETWORK_POLICY,
      Setting.DISABLE_KUBE_PROXY, Setting.DISABLE, Setting.FAILOVER, Setting.REBALANCE);

  private LaunchCommands() {}

  /**
   * Returns the script that starts a node's server. The members share one machine's memory, so each uses C1 only.
   * {@code KEELSON_JAVA_OPTS=-XX:TieredStopAtLevel=4} gives them C2 as well.
   *
   * <p>An installed server has a cgroup of its own. Here it shares one with the agent and the container runtime, whose
   * many threads would stretch a garbage collection to seconds while pods start. So it gets a higher priority.
   */
  static String serverScript(Layout layout, Host host, int index) {
    var address = layout.ipv4().node(index);
    var families = layout.families(host.network().hasIpv6());
    return """
        #!/bin/sh
        export KEELSON_JAVA_OPTS="-XX:TieredStopAtLevel=1 ${KEELSON_JAVA_OPTS:-}"
        cd %12$s || exit
        export %13$s=%14$s
        exec nice -n -10 %1$s server --name %2$s --data-dir %3$s \\
          --listen-client-urls http://127.0.0.1:2379,http://%4$s:2379 \\
          --advertise-client-urls http://%4$s:2379 \\
          --listen-peer-urls https://%4$s:2380 --initial-advertise-peer-urls https://%4$s:2380 \\
          --initial-cluster %5$s --initial-cluster-token keelson-dev --initial-cluster-state new \\
          --advertise-address %4$s --cluster-cidr %6$s \\
          --service-cluster-ip-range %7$s \\
          --load-balancer-pool %8$s%11$s %15$s \\
          --cert-dir %9$s --write-kubeconfig %10$s
        """.formatted(quote(host.product().program()), Layout.member(index),
        quote(layout.file(Layout.node(index) + "/member")), address,
        commaList(layout.indexes(), i -> Layout.member(i) + "=https://" + layout.ipv4().node(i) + ":2380"),
        commaList(families, Addresses::pods), commaList(families, Addresses::services),
        commaList(families, Addresses::loadBalancerRange), quote(layout.file("pki")), quote(layout.kubeconfig(index)),
        SERVER_FLAGS.stream()
        .flatMap(each -> layout.settings().find(each).map(value -> " --" + each.key() + "=" + value)
            .stream()).collect(Collectors.joining()),
        quote(layout.directory()), OwnerQueries.SOCKET_VARIABLE, Layout.STORE_ADMINS_SOCKET, removedVersions(layout));
  }

  private static String removedVersions(Layout layout) {
    return "--list-removed-versions=" + layout.settings().get(Setting.LIST_REMOVED_VERSIONS);
  }

  static String agentScript(Layout layout, Host host, int index) {
    var ipv4 = layout.ipv4();
    var settings = layout.settings();
    var mirror = layout.hasDockerRegistry() ? ipv4.hub() + ":5000" : ipv4.machine() + ":" + layout.registryPort();
    return """
        #!/bin/sh
        until [ -s %1$s ]; do sleep 0.3; done
        export KEELSON_JOIN="$(cat %1$s)"
        # For containerd, which asks the registry of an image for what the mirror does not have.
        export HTTPS_PROXY="http://node:$(cat %2$s)@%3$s"
        export NO_PROXY=%4$s
        exec %5$s agent --data-dir /var/lib/keelson-agent \\
          --node-ip %6$s --proxy-mode %7$s \\
          --registry-mirror http://%8$s --oci-runtime %9$s --cluster-dns %10$s \\
          --pod-manifest-path /etc/kubernetes/manifests --shutdown-grace-period 20s \\
          --eviction-hard 'memory.available<100Mi,nodefs.available<1Gi,imagefs.available<1Gi,pid.available<5%%'
        """.formatted(quote(layout.file("join")), quote(layout.file("registry.key")),
        ipv4.machine() + ":" + layout.proxyPort(), String.join(",", ipv4.nodeCidr(), ipv4.pods(), ipv4.services()),
        quote(host.product().program()), commaList(layout.families(host.network().hasIpv6()), each -> each.node(index)),
        settings.get(Setting.PROXY_MODE) + (settings.is(Setting.CLASSIC_NAMES) ? " --classic-names" : ""), mirror,
        quote(ociRuntime(layout, host, index)), ipv4.services().replaceFirst("0/.*", "10"));
  }

  /** Returns a node's OCI runtime. The default is crun, which is faster, or runc if crun is not installed. */
  static String ociRuntime(Layout layout, Host host, int index) {
    var names = List.of(layout.settings().find(Setting.OCI_RUNTIME)
        .orElse(host.programs().contains("crun") ? "crun" : "runc").split(","));
    return names.get(index < names.size() ? index : 0);
  }

  /** Returns the command line of a bare member, which runs outside any node and listens on loopback. */
  static List<String> bareMember(Layout layout, Host host, int index, boolean peerTls) {
    Function<Integer, String> peer = i -> (peerTls ? "https" : "http") + "://127.0.0.1:" + layout.peerPort(i);
    return List.of(host.product().program(), "server", "--name", Layout.member(index),
        "--data-dir", layout.file(Layout.member(index) + ".etcd").toString(),
        "--listen-client-urls", layout.clientUrl(index), "--advertise-client-urls", layout.clientUrl(index),
        "--listen-peer-urls", peer.apply(index), "--initial-advertise-peer-urls", peer.apply(index),
        "--initial-cluster", commaList(layout.indexes(), i -> Layout.member(i) + "=" + peer.apply(i)),
        "--initial-cluster-token", "keelson-dev", "--initial-cluster-state", "new",
        "--bind-address", "127.0.0.1", "--secure-port", Integer.toString(layout.apiPort(index)),
        "--cert-dir", layout.file("pki").toString(), "--write-kubeconfig", layout.kubeconfig(index).toString(),
        removedVersions(layout));
  }

  /** Returns the command line of the hollow nodes, which get all kubeconfigs so that they can fail over. */
  static List<String> hollow(Layout layout, Host host) {
    return List.of(host.product().program(), "hollow", "--nodes", layout.settings().get(Setting.HOLLOW),
        "--kubeconfig", commaList(layout.indexes(), i -> layout.kubeconfig(i).toString()));
  }

  static <T> String commaList(List<T> items, Function<T, String> text) {
    return items.stream().map(text).collect(Collectors.joining(","));
  }
}
