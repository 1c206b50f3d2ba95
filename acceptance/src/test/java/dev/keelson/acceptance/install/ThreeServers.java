package dev.keelson.acceptance.install;

import static dev.keelson.acceptance.install.InstalledCluster.MACHINES;
import static dev.keelson.acceptance.install.InstalledCluster.NODE;
import static dev.keelson.acceptance.install.InstalledCluster.SERVERS;
import static dev.keelson.acceptance.install.InstalledCluster.inParallel;
import static dev.keelson.acceptance.install.WebApplication.PAGE;
import static dev.keelson.acceptance.install.WebApplication.fetchFrom;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;

/**
 * A cluster's life on three servers and a node, from the package to its purge: docs/start/install.md, and between its
 * steps those in docs/operate. Each step builds on the one before.
 */
final class ThreeServers {
  private static final String READY_SINCE =
      "kubectl get node m4 -o jsonpath='{.status.conditions[?(@.type==\"Ready\")].lastTransitionTime}'";

  private final Site site;
  private final Manual manual;
  private final Manual operations;
  private final InstalledCluster cluster;

  ThreeServers(Site site, Manual manual, Manual operations) {
    this.site = site;
    this.manual = manual;
    this.operations = operations;
    this.cluster = new InstalledCluster(site, manual);
  }

  void play() {
    installEarlierVersion();
    createCluster();
    refuseMistakes();
    runFirstApplication();
    startApplication();
    var client = new SteadyClient(site, operator());
    var readySince = operator().succeeds(READY_SINCE);
    new Maintenance(site, cluster, operations).play(client);
    SERVERS.forEach(this::surviveTheLossOf);
    replaceFirstServer();
    assertEquals(readySince, operator().succeeds(READY_SINCE), "the node has been Ready all the time");
    client.assertStored(client.acknowledged());
    new Disasters(site, cluster, manual, operations).play(client);
    client.stop();
    changeSettings();
    reloadSystemd();
    stopAgentThatStartedNoScope();
    resetAll();
  }

  private void installEarlierVersion() {
    site.shareCaches();
    cluster.prepareDisk("apt install -y /mnt/" + Packages.writeEarlierDeb(site.share()));
    MACHINES.forEach(cluster::bootNew);
  }

  private void createCluster() {
    site.machine(1).succeeds("""
        mkdir -p /var/lib/keelson/manifests
        echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: early}}' >/var/lib/keelson/manifests/early.yaml""");
    manual.play("Check a machine", site.machine(1));
    manual.learnTokens(manual.play("Start the first server", site.machine(1)));
    inParallel(List.of(2, 3, NODE),
        number -> manual.play(number == NODE ? "Add nodes" : "Add servers", site.machine(number)));
    manual.play("Use kubectl", site.machine(1));
    cluster.copyKubeconfig(1);
    cluster.awaitReadyNodes("m1 m2 m3 m4");
    cluster.awaitHealthy(2);
    site.machine(3).untilContains("m4", operations.commands("Check a cluster"));
    cluster.assertEqualKeys();
    operator().until("configmap/early", "kubectl get configmap early -o name");
    operator().until("m1 m2 m3",
        "kubectl get nodes -l node-role.kubernetes.io/control-plane -o jsonpath='{.items[*].metadata.name}'");
  }

  private Shell operator() {
    return cluster.operator();
  }

  private void refuseMistakes() {
    var pid = "systemctl show -p MainPID keelson-server keelson-agent";
    var before = site.machine(1).succeeds(pid);
    manual.learnTokens(manual.play("Start the first server", site.machine(1)));
    assertEquals(before, site.machine(1).succeeds(pid), "a second init restarts nothing");

    site.machine(2).refuses("keelson reset", "keelson init");
    operator().refuses("server token", "keelson join --as=server " + manual.nodeToken() + "@https://10.0.0.1:6443");
  }

  private void runFirstApplication() {
    var printed = site.machine(1)
        .succeeds(manual.commands("Run a first application") + manual.commands("Run a first application 2"));
    assertTrue(printed.contains(PAGE), printed);
  }

  /** The pods are on the node: those of a dead machine would stay endpoints until it is NotReady. */
  private void startApplication() {
    operator().succeeds(WebApplication.create(0) + """
        kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: {kubernetes.io/hostname: m4}}}}'
        """);
    cluster.scaleTo(1);
    MACHINES.forEach(number -> site.outside().untilContains(PAGE, fetchFrom("10.0.0." + number)));
  }

  private void surviveTheLossOf(int server) {
    int survivor = server % 3 + 1;
    site.cutPower(server);
    cluster.scaleTo(1 + server);
    operator().until("ok".repeat(9), "for i in {1..9}; do curl -fsSk -m 3 https://10.96.0.1/livez; done");
    var status = site.machine(survivor).run("keelson status");
    assertNotEquals(0, status.exit(), status::toString);
    site.boot(server);
    cluster.awaitHealthy(survivor);
  }

  /** The node has joined through the first server, and has to start again without it. */
  private void replaceFirstServer() {
    site.cutPower(1);
    operations.play("Remove a machine", site.machine(2));
    cluster.awaitReadyNodes("m2 m3 m4");
    operator().succeeds("systemctl restart keelson-agent");
    cluster.scaleTo(5);

    var line = manual.play("Tokens", site.machine(2)).strip().lines().toList().getLast();
    cluster.prepareDisk(manual.commands("Install the package"));
    cluster.bootNew(1);
    site.machine(1).succeeds("keelson join --as=server " + line);
    cluster.awaitReadyNodes("m1 m2 m3 m4");
    cluster.awaitHealthy(1);
    site.outside().untilContains(PAGE, fetchFrom("10.0.0.1"));
  }

  /** A restart of the agent applies the file, and leaves the pods and containerd alone. */
  private void changeSettings() {
    var before = cluster.containers();
    var containerd = operator().containerdPid();
    manual.play("Settings", operator());
    operator().until("50", "kubectl get node m4 -o jsonpath='{.status.capacity.pods}'");
    assertEquals(before, cluster.containers());
    assertEquals(containerd, operator().containerdPid(), operator()::logs);
  }

  /** Pods run in slices, whose limits systemd must know, because it writes them again at a reload. */
  private void reloadSystemd() {
    operator().untilContains("kubepods-besteffort-pod", "systemctl list-units --plain --no-legend 'kubepods-*'");
    var limit = "cd /sys/fs/cgroup; cat memory/kubepods.slice/memory.limit_in_bytes || cat kubepods.slice/memory.max";
    assertEquals(operator().succeeds(limit), operator().succeeds("systemctl daemon-reload; " + limit));
  }

  /** Without DNS and with a running containerd, the agent first needs systemd when systemd waits for it to stop. */
  private void stopAgentThatStartedNoScope() {
    operator().succeeds("""
        printf 'max-pods: 51\\ncluster-dns: ""\\n' >/etc/keelson/config.yaml.d/pods.yaml
        systemctl restart keelson-agent""");
    operator().until("51", "kubectl get node m4 -o jsonpath='{.status.capacity.pods}'");
    var log = operator().succeeds("""
        run=$(systemctl show --value -p InvocationID keelson-agent)
        systemctl stop keelson-agent
        test "$(systemctl show --value -p Result keelson-agent)" = success
        journalctl --sync; journalctl -o cat _SYSTEMD_INVOCATION_ID=$run | grep .""");
    assertFalse(log.contains("exiting anyway"), log);
    operator().succeeds("rm /etc/keelson/config.yaml.d/pods.yaml; systemctl start keelson-agent");
  }

  /** Backups outlive a reset; everything else is as after the installation. */
  private void resetAll() {
    listDataFiles(site.machine(2));
    for (int number : MACHINES.reversed()) {
      operations.play("Reset a machine", site.machine(number));
      site.machine(number).succeeds("rm -rf /var/lib/keelson-backups");
      cluster.assertAsInstalled(number);
    }
    resetOtherDirectories(site.machine(2));
    site.machine(1).succeeds("rm /etc/default/keelson-server");
    manual.play("Uninstall", site.machine(1));
    assertEquals("", site.machine(1).succeeds("find /etc /usr /var -name '*keelson*' -not -name keelson-aot.service"));
    MACHINES.forEach(site::cutPower);
  }

  /** Without baseline.json, with which a reset would take the machine for a node again. */
  private void listDataFiles(Shell server) {
    site.share("data-files", server.succeeds("""
        cd /var/lib
        find keelson keelson-agent -maxdepth 1 -not -name baseline.json -not -name lost+found -printf '%y %p\\n'
        find keelson/pki -printf '%y %p\\n'"""));
  }

  /** The default directories are deleted whole. In others, a reset has to know each name that a real server has. */
  private static void resetOtherDirectories(Shell machine) {
    assertEquals("", machine.succeeds("""
        mkdir -p /srv/other /etc/keelson; cd /srv/other
        while read -r type name; do
          if [ "$type" = d ]; then mkdir -p "$name"; else touch "$name"; fi
        done </mnt/data-files
        cat >/etc/keelson/config.yaml <<END
        server:
          data-dir: /srv/other/keelson
        agent:
          data-dir: /srv/other/keelson-agent
        END
        keelson reset --yes >&2
        find . -mindepth 1"""));
  }
}
