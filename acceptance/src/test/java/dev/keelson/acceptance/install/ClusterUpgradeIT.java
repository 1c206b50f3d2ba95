package dev.keelson.acceptance.install;

import static dev.keelson.acceptance.install.InstalledCluster.MACHINES;
import static dev.keelson.acceptance.install.InstalledCluster.NODE;
import static dev.keelson.acceptance.install.InstalledCluster.SERVERS;
import static dev.keelson.acceptance.install.InstalledCluster.inParallel;
import static dev.keelson.acceptance.install.WebApplication.PAGE;
import static dev.keelson.acceptance.install.WebApplication.fetchFrom;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** {@code keelson upgrade} on three servers from the .deb and a node from the archive. Each test builds on the last. */
@Tag("upgrade")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ClusterUpgradeIT {
  private static final String NEXT = "99.0.0";
  private static final int LATE_NODE = 5;
  private static final String UPGRADE = "keelson upgrade /mnt/good.deb /mnt/good.tar.gz";
  private static final String PROCESSES = "systemctl show --value -p MainPID keelson-server keelson-agent";
  private static final String BACKUPS = "keelson backup list | awk '/ upgrade/ { n++ } END { print n + 0 }'";
  private static final String CONTAINERS = "keelson crictl ps -q | sort | grep .";

  private Site site;
  private Manual manual;
  private InstalledCluster cluster;
  private SteadyClient client;
  private Shell first;

  @BeforeAll
  void createCluster() {
    Site.assumePossible();
    site = Site.inNamespaces("upgrade", Duration.ofMinutes(20)); // one command restarts four machines
    manual = Manual.install();
    cluster = new InstalledCluster(site, manual);
    first = site.machine(1);
    install();
    site.share("audit.yaml", """
        apiVersion: audit.k8s.io/v1
        kind: Policy
        rules: [{level: Metadata, verbs: [post], nonResourceURLs: [/keelson/v1/upgrade]}]
        """);
    manual.learnTokens(first.succeeds(manual.commands("Start the first server").strip()
        + " --audit-policy-file=/mnt/audit.yaml --audit-log-path=/var/log/audit.log"));
    inParallel(List.of(2, 3, NODE),
        number -> manual.play(number == NODE ? "Add nodes" : "Add servers", site.machine(number)));
    cluster.copyKubeconfig(1);
    cluster.awaitHealthy(1);
    startPods();
    client = SteadyClient.withoutRetries(site, cluster.operator());
  }

  private void install() {
    site.shareCaches();
    site.shareStorePackages();
    site.locally("scripts/upgrade-packages.sh '%s' '%s' %s '%s'"
        .formatted(Packages.deb(), Packages.tar(), NEXT, site.share()));
    cluster.prepareDisk(manual.commands("Install the package"));
    SERVERS.forEach(cluster::bootNew);
    var node = site.boot(NODE);
    node.succeeds("systemctl mask keelson-aot");
    manual.play("Install the archive", node);
    node.succeeds("ln -s /mnt/caches/* /usr/local/lib/keelson/lib");
    manual.play("Without a network", node);
  }

  private void startPods() {
    cluster.operator().succeeds(WebApplication.create(0) + """
        kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: {kubernetes.io/hostname: m4}}}}'
        for node in m1 m2 m3; do
          kubectl run on-$node --image=busybox:1.36 --overrides='{"spec": {"nodeName": "'$node'"}}' -- sleep 100000
        done
        kubectl wait --for=condition=Ready --timeout=5m pod on-m{1,2,3}
        """);
    cluster.scaleTo(1);
    cluster.operator().untilContains(PAGE, fetchFrom("10.0.0.4"));
  }

  @AfterAll
  void close() {
    if (site != null) {
      site.close();
    }
  }

  @Test
  @Order(1)
  void refusals_and_dry_runs_change_nothing() {
    var before = on(MACHINES, PROCESSES);
    assertAll(
        () -> first.refuses("is damaged", "keelson upgrade /mnt/damaged.deb"),
        () -> first.refuses("is not a package of Keelson", "keelson upgrade /mnt/foreign.deb"),
        () -> first.refuses("has only the store", "keelson upgrade /mnt/keelson-etcd_*.deb"),
        () -> first.refuses("has only the store", "keelson upgrade /mnt/keelson-etcd_*.tar.gz"),
        () -> first.refuses("is older than", "keelson upgrade /mnt/older.deb"),
        () -> first.refuses("no package for m2", "keelson upgrade /mnt/other-architecture.deb"),
        () -> first.refuses("no package for m4", "keelson upgrade /mnt/good.deb"),
        () -> first.refuses("no previous version", "keelson upgrade --rollback"),
        () -> cluster.operator().refuses("is not a server", UPGRADE));

    site.machine(3).succeeds("touch /etc/keelson/no-upgrade");
    var plan = first.run(UPGRADE + " --dry-run | tr -s ' '");
    site.machine(3).succeeds("rm /etc/keelson/no-upgrade");
    var version = Packages.version();
    assertInOrder(plan.toString(), "exit code 0", "m2 server " + version + " install good.deb",
        "m3 server " + version + " by hand: upgrades are switched off", "m1 server " + version + " install good.deb",
        "m4 node " + version + " install good.tar.gz", "Nothing was changed.");

    first.refuses("has had no upgrade", "keelson upgrade");
    assertEquals("0\n", first.succeeds(BACKUPS));
    assertEquals(before, on(MACHINES, PROCESSES));
  }

  @Test
  @Order(2)
  void only_an_administrator_can_start_it() {
    first.refuses("only root", "cd /; setpriv --reuid=65534 --regid=65534 --clear-groups " + UPGRADE);
    var request = "kubectl --as=ann create --raw /keelson/v1/upgrade -f - <<<'{}'";
    cluster.operator().refuses("Forbidden", request);
    cluster.operator().succeeds("""
        kubectl create clusterrole urls --verb=post --non-resource-url='/keelson/*'
        kubectl create clusterrolebinding urls --clusterrole=urls --user=ann""");
    cluster.operator().untilContains("needs all permissions of the role cluster-admin", "! " + request + " 2>&1");
  }

  @Test
  @Order(3)
  void a_server_returns_from_a_package_that_does_not_start() {
    var others = on(List.of(1, 3, NODE), PROCESSES);
    withoutDisruption(() -> {
      assertInOrder(first.run("keelson upgrade /mnt/broken.deb /mnt/good.tar.gz").toString(), "exit code 1",
          "stopped at m2", "planted defect", "returned to " + Packages.version() + "\n");
      assertRun(MACHINES, Packages.version());
      assertEquals(others, on(List.of(1, 3, NODE), PROCESSES));
      site.machine(3).untilContains("stopped at m2", "keelson status");
    });
  }

  @Test
  @Order(4)
  void one_command_upgrades_all_machines() {
    var backups = first.succeeds(BACKUPS);
    withoutDisruption(() -> assertInOrder(first.succeeds(UPGRADE), "m2: runs", "m3: installing", "m3: runs",
        "m1: installing", "m1: runs", "m4: installing", "m4: runs", "All machines run " + NEXT));
    assertRun(MACHINES, NEXT);
    assertNotEquals(backups, first.succeeds(BACKUPS));
    first.untilContains("start upgrade to " + NEXT + ", good.deb sha256:", "cat /var/log/audit.log");

    var before = on(MACHINES, PROCESSES);
    assertInOrder(first.succeeds(UPGRADE), "All machines run " + NEXT);
    assertEquals(before, on(MACHINES, PROCESSES), "a repeated command restarts nothing");
  }

  @Test
  @Order(5)
  void another_server_rolls_it_back() {
    withoutDisruption(() -> assertInOrder(site.machine(2).succeeds("keelson upgrade --rollback"), "m4: runs",
        "m1: installing", "All machines run " + Packages.version()));
    assertRun(MACHINES, Packages.version());
  }

  /** The archive is broken, so the plan ends with the node's return. Writes may fail, because two servers are down. */
  @Test
  @Order(6)
  void the_plan_survives_the_loss_of_its_terminal_and_server() {
    var containers = cluster.operator().succeeds(CONTAINERS);
    first.succeeds("setsid -f keelson upgrade /mnt/good.deb /mnt/broken.tar.gz &>/root/terminal");
    first.untilContains("m2: installing", "cat /root/terminal");
    site.cutPower(1);
    site.boot(1);
    assertFalse(first.succeeds("cat /root/terminal").contains("m1: installing"));

    cluster.operator().untilContains("returned to", "journalctl -o cat -u keelson-upgrade");
    assertInOrder(site.machine(3).run("keelson upgrade").toString(), "exit code 1", "stopped at m4", "planted defect",
        "returned to " + Packages.version() + "\n");
    assertRun(SERVERS, NEXT);
    assertRun(List.of(NODE), Packages.version());
    assertEquals(containers, cluster.operator().succeeds(CONTAINERS));
  }

  @Test
  @Order(7)
  void a_machine_that_is_off_is_upgraded_when_it_returns() {
    cluster.bootNew(LATE_NODE);
    manual.play("Add nodes", site.machine(LATE_NODE));
    site.cutPower(LATE_NODE);
    assertInOrder(first.succeeds(UPGRADE), "m4: runs", "m5 is off, and gets " + NEXT);

    site.boot(LATE_NODE).untilContains("installed " + NEXT, "journalctl -o cat -u keelson-upgrade");
    first.untilContains("All machines run " + NEXT, "keelson upgrade");
    assertRun(List.of(1, 2, 3, NODE, LATE_NODE), NEXT);
    cluster.awaitHealthy(1);
  }

  @Test
  @Order(8)
  void the_page_was_always_served_and_no_acknowledged_write_is_lost() {
    client.stop();
    client.assertStored(client.acknowledged());
  }

  private void withoutDisruption(Runnable step) {
    cluster.awaitHealthy(1);
    var containers = on(MACHINES, CONTAINERS);
    client.assertNoWriteFailsDuring(step);
    assertEquals(containers, on(MACHINES, CONTAINERS), "the running containers");
  }

  /** Checks dpkg's database, and which package's launcher has started each program. */
  private void assertRun(List<Integer> numbers, String version) {
    for (int number : numbers) {
      var machine = site.machine(number);
      if (number != NODE) {
        assertEquals("install ok installed " + version,
            machine.succeeds("dpkg-query --show --showformat='${Status} ${Version}' keelson"), machine.name());
      }
      for (var program : SERVERS.contains(number) ? List.of("server", "agent") : List.of("agent")) {
        var environment = machine.succeeds("cat /proc/$(systemctl show -P MainPID keelson-" + program + ")/environ");
        assertEquals(version.equals(NEXT), environment.contains("TEST_VERSION=" + NEXT),
            "whether the " + program + " of " + machine.name() + " runs " + NEXT);
      }
    }
  }

  private List<String> on(List<Integer> numbers, String script) {
    return numbers.stream().map(number -> site.machine(number).succeeds(script)).toList();
  }

  private static void assertInOrder(String text, String... phrases) {
    int at = 0;
    for (var phrase : phrases) {
      at = text.indexOf(phrase, at);
      assertTrue(at >= 0, () -> "\"" + phrase + "\" is missing or too early in:\n" + text);
    }
  }
}
