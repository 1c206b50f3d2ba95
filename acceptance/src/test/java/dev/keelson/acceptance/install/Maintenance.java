package dev.keelson.acceptance.install;

import static dev.keelson.acceptance.install.InstalledCluster.MACHINES;
import static dev.keelson.acceptance.install.InstalledCluster.SERVERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The routine work in docs/operate. None of it may fail a request or restart a pod. */
final class Maintenance {
  private static final String COUNT_BACKUPS = "find /var/lib/keelson-backups -type f -size +1k | wc -l";

  private final Site site;
  private final InstalledCluster cluster;
  private final Manual operations;

  Maintenance(Site site, InstalledCluster cluster, Manual operations) {
    this.site = site;
    this.cluster = cluster;
    this.operations = operations;
  }

  void play(SteadyClient client) {
    var containers = cluster.containers();
    client.assertNoWriteFailsDuring(() -> {
      operations.play("Take a backup", site.machine(1));
      MACHINES.forEach(this::upgrade);
    });
    client.assertNoWriteFailsDuring(this::rotateKeys);
    assertEquals(containers, cluster.containers());
    collectBundle();
  }

  private void upgrade(int number) {
    var machine = site.machine(number);
    boolean isServer = SERVERS.contains(number);
    int backups = isServer ? Integer.parseInt(machine.succeeds(COUNT_BACKUPS + " || true").strip()) : 0;
    operations.play("Upgrade by hand", machine);
    assertTrue(!isServer || Integer.parseInt(machine.succeeds(COUNT_BACKUPS).strip()) > backups,
        "a backup is taken before the upgrade");

    // An agent's version reaches its Node a moment after its restart.
    site.machine(1).untilContains(number == MACHINES.getLast() ? " all " + Packages.version() + ";" : " mixed: ",
        operations.commands("Upgrade by hand 2"));
  }

  private void rotateKeys() {
    var server = site.machine(2);
    var keys = cluster.keys(2);
    var token = "cat /var/lib/keelson/pki/server-token";
    var oldToken = server.succeeds(token);

    operations.play("Rotate the keys", server);
    cluster.awaitReadyNodes("m1 m2 m3 m4"); // with the kubeconfig from before the rotation
    cluster.operator().succeeds("kubectl exec writer -- true; cp ~/.kube/config old.conf");
    cluster.copyKubeconfig(2);
    operations.play("Rotate the keys 2", server);

    cluster.assertEqualKeys();
    cluster.keys(2).lines().forEach(key -> assertFalse(keys.contains(key), () -> "not rotated: " + key));
    assertNotEquals(oldToken, server.succeeds(token));
    assertNotEquals(0, cluster.operator().run("kubectl --kubeconfig=old.conf get nodes").exit());
    cluster.operator().until("writer", "kubectl exec writer -- hostname");
    cluster.awaitHealthy(3);
  }

  private void collectBundle() {
    var server = site.machine(3);
    operations.play("Report a problem", server);
    server.succeeds("""
        mkdir bundle; tar xzf bundle.tar.gz -C bundle
        grep -q 'Serving securely' bundle/*/logs/keelson-server.log
        grep -q '^kubelet_running_pods' bundle/*/metrics/agent-m4.txt
        if grep -rlF -e 'PRIVATE KEY' -e "$(cut -d. -f2 /var/lib/keelson/pki/server-token)" bundle; then exit 1; fi
        """);
  }
}
