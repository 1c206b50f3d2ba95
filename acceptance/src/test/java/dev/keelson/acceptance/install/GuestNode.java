package dev.keelson.acceptance.install;

import static dev.keelson.acceptance.install.WebApplication.PAGE;

import dev.keelson.acceptance.cluster.Manifests;
import dev.keelson.acceptance.cluster.Program;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One Debian 13 guest, m1, as a node. Docker, ufw, dnsmasq and systemd-resolved are installed and switched off.
 * The server, a registry, a name server and kubectl run outside of it, where nothing is emulated.
 */
final class GuestNode implements AutoCloseable {
  /** The only name that the name server outside knows. It has that server's own address. */
  static final String OUTSIDE_NAME = "outside.example";

  private static final String REGISTRY = "10.0.0.254:5000";
  private static final String JAVA_HOME = "KEELSON_JAVA_HOME=" + System.getProperty("java.home");
  private static final Path IMAGES = Path.of("..", "dist", "target", "images").toAbsolutePath().normalize();

  /** The manifests are written for the three nodes of the local cluster. The guest plays all, and needs more time. */
  private static final String SHARE_MANIFESTS = """
      mkdir -p acceptance/src/test/resources; cp -r '%s' acceptance/src/test/resources
      sed -Ei 's/\\bnode[123]/m1/g; s/(KEELSON_NETWORK.0.1)[123]/\\1/; s/\\btimeout [0-9]+/&0/g' \
        acceptance/src/test/resources/containers/*.*
      """.formatted(Manifests.FILES);

  private final Site site = newSite();
  private final List<Process> outsiders = new ArrayList<>();
  private Optional<OutsideServer> server = Optional.empty();

  /** Tests that use it share the build of one disk. */
  static Site newSite() {
    return Site.ofGuests("node", "docker.io", "docker-cli", "ufw", "dnsmasq", "systemd-resolved",
        "wireguard-tools", "xfsprogs");
  }

  /** Installs the package and runs these commands before the guest boots, which takes seconds and not minutes. */
  void install(String... commands) {
    site.locally("cd '" + site.share() + "'\n" + SHARE_MANIFESTS);
    site.share("dev", """
        #!/bin/sh
        shift 2
        exec %s env -C / CONTAINERD_ADDRESS=/run/keelson/containerd/containerd.sock CONTAINERD_NAMESPACE=k8s.io "$@"
        """.formatted("'" + String.join("' '", site.machine(1).prefix()) + "'"));
    site.locally("chmod +x '%s/dev'; %s '%s' images --storage '%s'"
        .formatted(site.share(), JAVA_HOME, Program.keelson(), IMAGES));
    site.editDisk(1, """
        KEELSON_AOT=off dpkg --install /mnt/keelson_*.deb; cp /mnt/caches/* /usr/lib/keelson/lib
        mkdir -p "$(dirname '%1$s')"; ln -s /mnt '%1$s'
        echo 'nameserver 10.0.0.254' >/etc/resolv.conf
        """.formatted(site.share()) + String.join("\n", commands));
    site.boot(1);
    site.share("registry.yml", """
        version: 0.1
        storage: {filesystem: {rootdirectory: '%s'}}
        http: {addr: '%s'}
        """.formatted(IMAGES, REGISTRY));
    startOutside("registry", "docker-registry", "serve", site.share().resolve("registry.yml").toString());
    startOutside("names", "dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--no-resolv", "--no-hosts",
        "--local=/#/", "--host-record=" + OUTSIDE_NAME + ",10.0.0.254");
  }

  private void startOutside(String name, String... command) {
    var process = site.outside().start(site.share().resolveSibling(name + ".log"), command);
    // A test run that is interrupted must not leave it behind.
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    outsiders.add(process);
  }

  /** Starts a server outside, and makes the guest its only node. */
  void join() {
    var started = new OutsideServer(site, "");
    server = Optional.of(started);
    started.join(1, "--registry-mirror=http://" + REGISTRY);
  }

  Site site() {
    return site;
  }

  /** In the guest. */
  Shell shell() {
    return site.machine(1);
  }

  /** Outside the guest, with kubectl as administrator, and with {@code ./dev node N} leading into the guest. */
  Shell kubectl() {
    return OutsideServer.kubectl(site);
  }

  /** Runs {@code keelson} outside the guest, as administrator. Its server's data is in {@code ../server}. */
  String keelson(String arguments) {
    return kubectl().succeeds(OutsideServer.keelson(arguments));
  }

  /** The pod tests of {@code PodsIT}. Their commands go on after one that fails. */
  Manifests manifests() {
    shell().succeeds("mkdir -p /opt/cni; ln -s /usr/lib/cni /opt/cni/bin"); // the only place where ctr looks
    return new Manifests(site.share().resolve("acceptance/src/test/resources/containers"), kubectl()::succeeds,
        expected -> kubectl().await(expected.withCommand("set +e\n" + expected.command())));
  }

  /** Starts the pods that {@link #awaitTraffic} needs. */
  void startWebAndClient() {
    kubectl().succeeds(WebApplication.create(1) + """
        kubectl create deployment client --image=busybox:1 -- sh -c 'trap exit TERM; sleep 86400 & wait'
        """);
  }

  /** Until the node is Ready, a pod reaches a Service and the outside by their names, and the node port answers. */
  void awaitTraffic() {
    awaitReady("True");
    kubectl().untilContains(PAGE, "kubectl exec deployment/client -- timeout 20 wget -qO- http://web");
    kubectl().until("{}", "kubectl exec deployment/client -- timeout 20 wget -qO- http://%s:5000/v2/"
        .formatted(OUTSIDE_NAME));
    kubectl().untilContains(PAGE, WebApplication.fetchFrom("10.0.0.1"));
  }

  void awaitReady(String status) {
    kubectl().until(status, "kubectl get node m1 -o jsonpath='{.status.conditions[?(@.type==\"Ready\")].status}'");
  }

  @Override
  public void close() {
    server.ifPresent(OutsideServer::close);
    outsiders.forEach(process -> process.destroyForcibly().onExit().join());
    site.close();
  }
}
