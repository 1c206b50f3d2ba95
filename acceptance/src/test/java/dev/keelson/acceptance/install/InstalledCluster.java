package dev.keelson.acceptance.install;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;

/** The machines of a cluster that is installed from the .deb: the servers m1 to m3, and the node m4. */
final class InstalledCluster {
  static final List<Integer> SERVERS = List.of(1, 2, 3);
  static final int NODE = 4;
  static final List<Integer> MACHINES = List.of(1, 2, 3, NODE);

  /** Through the virtual address, and with a limit, so that a request to a dead server is asked again. */
  static final String KUBECTL = "kubectl() { command kubectl --request-timeout=20s \"$@\"; }\n";

  static final int TEMPLATE = 9;

  /**
   * A training on each machine would cost more than it saves, so the machines get caches that were trained once. Most
   * servers here exit before C2 pays off.
   */
  private static final String SAVE_TIME = """
      ln -s /dev/null /etc/systemd/system/keelson-aot.service; systemctl daemon-reload
      echo 'KEELSON_JAVA_OPTS=-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=4' >/etc/default/keelson-server
      """;

  private final Site site;
  private final Manual install;
  private final Map<Integer, MachineState> installed = new ConcurrentHashMap<>();

  InstalledCluster(Site site, Manual install) {
    this.site = site;
    this.install = install;
  }

  /** Installs the package once, on the disk of which new machines get a copy. */
  void prepareDisk(String commands) {
    site.removeDisk(TEMPLATE);
    var template = site.boot(TEMPLATE);
    template.succeeds(SAVE_TIME + commands);
    assertEquals("", template.succeeds("systemctl list-units --plain --no-legend --state=active 'keelson*'"));
    useCaches(template);
    site.cutPower(TEMPLATE);
  }

  /** The launchers ignore them as long as an earlier version is installed. */
  private static void useCaches(Shell machine) {
    machine.succeeds("[ ! -d /mnt/caches ] || ln -s /mnt/caches/* /usr/lib/keelson/lib");
  }

  /** Boots a machine that has the package and the images, and nothing else. */
  void bootNew(int number) {
    site.copyDisk(TEMPLATE, number);
    var machine = site.boot(number);
    installed.put(number, MachineState.of(machine));
    install.play("Without a network", machine);
  }

  void assertAsInstalled(int number) {
    requireNonNull(installed.get(number)).assertUnchanged();
  }

  /** The node never dies, so kubectl runs there. */
  Shell operator() {
    return site.machine(NODE);
  }

  /** Gives the operator the kubeconfig of a server. */
  void copyKubeconfig(int server) {
    site.share("admin.conf", site.machine(server).succeeds("cat /var/lib/keelson/pki/admin.conf"));
    install.play("Use kubectl 2", operator());
  }

  void awaitHealthy(int server) {
    site.machine(server).until("healthy", "keelson status >&2; echo healthy");
  }

  void awaitReadyNodes(String names) {
    operator().until(names, KUBECTL + "kubectl get nodes --no-headers | awk '$2 == \"Ready\" { print $1 }' | xargs");
  }

  /** Needs the API, the controllers, the scheduler and the node's agent. */
  void scaleTo(int replicas) {
    operator().untilContains("scaled", KUBECTL + "kubectl scale deployment web --replicas=" + replicas);
    operator().until(replicas + " " + replicas,
        KUBECTL + "kubectl get deployment web -o jsonpath='{.status.replicas} {.status.readyReplicas}'");
  }

  /** The IDs of the application's containers, which change when a pod is restarted. */
  String containers() {
    return operator().succeeds("kubectl get pods -o jsonpath='{..containerID}'");
  }

  void assertEqualKeys() {
    assertEquals(1, SERVERS.stream().map(this::keys).distinct().count(), "all servers have the same keys");
  }

  /** One line for each file. */
  String keys(int server) {
    return site.machine(server)
        .succeeds("cd /var/lib/keelson/pki; sha256sum ca.key sa.key etcd/ca.key encryption-config.yaml");
  }

  static void inParallel(List<Integer> numbers, IntConsumer step) {
    try (var threads = Executors.newCachedThreadPool()) {
      numbers.stream().map(number -> CompletableFuture.runAsync(() -> step.accept(number), threads)).toList()
          .forEach(CompletableFuture::join);
    }
  }
}
