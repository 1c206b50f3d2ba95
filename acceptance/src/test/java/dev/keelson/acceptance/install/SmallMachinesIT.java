package dev.keelson.acceptance.install;

import static dev.keelson.acceptance.install.InstalledCluster.inParallel;
import static dev.keelson.acceptance.install.WebApplication.PAGE;
import static dev.keelson.acceptance.install.WebApplication.fetchFrom;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server of 1 GB and a node of 512 MB, with the package's default settings and no swap. */
@Tag("sites")
final class SmallMachinesIT {
  /** Less than the nominal sizes, of which firmware and kernel reserve a part. */
  private static final int SERVER_MIB = 900;
  private static final int NODE_MIB = 410;
  /** Copies programs to the machine's own disk. Otherwise their pages would be charged to the host. */
  private static final String OWN_PROGRAMS = "touch $(type -P containerd containerd-shim-runc-v2 runc)";
  private static final String PODS = """
      for node in m1 m2; do
        for n in 1 2 3; do
          kubectl run web-$node-$n --image=nginx:1.27 -l app=web --overrides='{"spec": {"nodeName": "'$node'"}}'
        done
      done
      kubectl create service nodeport web --tcp=80 --node-port=%d
      """.formatted(WebApplication.PORT);
  /** Four clients write 1,000 objects of 4 KiB, and list them. */
  private static final String LOAD = """
      client() {
        local value=$(head -c 3072 /dev/urandom | base64 -w0)
        for n in {1..250}; do
          echo '{"apiVersion": "v1", "kind": "ConfigMap", "data": {"a": "'$value'"},
            "metadata": {"name": "load-'$1-$n'", "labels": {"load": "yes"}}}'
        done | kubectl create --validate=false -f -
        for _ in {1..5}; do kubectl get --raw /api/v1/configmaps; done
      }
      for n in 1 2 3 4; do client $n >/dev/null & clients+=($!); done
      for pid in "${clients[@]}"; do wait $pid; done
      """;
  private static final String CONTAINERS = "kubectl get pods -l app=web -o jsonpath='{..containerID}'";
  /** Prints the counters of OOM kills and of restarts that are not zero. */
  private static final String CASUALTIES = """
      { grep -rs --include=memory.oom_control --include=memory.events '^oom_kill ' /sys/fs/cgroup || true
        systemctl show -p NRestarts keelson-server keelson-agent
      } | awk '/oom_kill/ { counted = 1 } /[ =][1-9][0-9]*$/; END { exit !counted }'
      """;

  @Test
  void the_smallest_machines_serve_pods_under_load_and_are_backed_up_and_upgraded() {
    Site.assumePossible();
    try (var site = Site.inNamespaces("small")) {
      var manual = Manual.install();
      inParallel(List.of(1, 2), number -> install(site, manual, number));
      var server = site.machine(1);
      manual.learnTokens(server.succeeds("keelson init"));
      var printed = manual.play("Run a first application", server);
      assertTrue(printed.contains(PAGE), printed);
      manual.play("Add nodes", site.machine(2));
      site.share("admin.conf", server.succeeds("cat /var/lib/keelson/pki/admin.conf"));
      var user = site.outside().after(
          "export KUBECONFIG='%1$s/admin.conf' KUBECACHEDIR='%1$s/cache'".formatted(site.share()));
      user.succeeds(
          "kubectl config set-cluster $(kubectl config get-clusters | tail -1) --server=https://10.0.0.1:6443");
      assertMemorySufficed(site, user, "init and join");

      user.succeeds(PODS);
      assertServing(user);
      var containers = user.succeeds(CONTAINERS);
      user.succeeds(LOAD);
      assertMemorySufficed(site, user, "pods and load");

      server.succeeds("keelson backup save; keelson backup verify");
      assertMemorySufficed(site, user, "a backup");

      site.locally("scripts/upgrade-packages.sh '%s' '' 99.0.0 '%s' release".formatted(Packages.deb(), site.share()));
      var upgraded = server.succeeds("keelson upgrade /mnt/release.deb");
      assertTrue(upgraded.contains("All machines run 99.0.0"), upgraded);
      user.until("2", "kubectl get nodes | grep -cF +keelson.99.0.0");
      server.until("healthy", "keelson status >&2; echo healthy");
      assertServing(user);
      assertEquals("1000\n", user.succeeds("kubectl get configmaps -l load --no-headers | wc -l"));
      assertEquals(containers, user.succeeds(CONTAINERS));
      assertMemorySufficed(site, user, "an upgrade");
    }
  }

  private static void install(Site site, Manual manual, int number) {
    int mib = number == 1 ? SERVER_MIB : NODE_MIB;
    var machine = site.boot(number);
    site.limitMemory(number, mib);
    machine.succeeds(OWN_PROGRAMS);
    manual.play("Install the package", machine);
    manual.play("Without a network", machine);
    machine.untilContains("not training on a machine with " + mib, "journalctl -o cat");
    var checked = machine.succeeds("keelson check --as=" + (number == 1 ? "server" : "node") + " | tr -s ' '");
    assertTrue(checked.contains("ok memory " + mib + " MiB"), checked);
  }

  private static void assertServing(Shell user) {
    user.until("6", "kubectl get pods -l app=web --no-headers | grep -c ' 1/1  *Running  *0 '");
    for (int number = 1; number <= 2; number++) {
      user.untilContains(PAGE, fetchFrom("10.0.0." + number));
      user.untilContains("", "kubectl logs web-m" + number + "-1");
    }
  }

  /** A node keeps MemoryPressure for minutes, so the condition also shows a shortage that is over. */
  private static void assertMemorySufficed(Site site, Shell user, String step) {
    for (var machine : List.of(site.machine(1), site.machine(2))) {
      var peak = machine.succeeds("systemctl is-active --quiet meminfo; cat /run/peak-mib").strip();
      System.out.println(machine.name() + " after " + step + ": peak of " + peak + " MiB without the page cache");
      assertEquals("", machine.succeeds(CASUALTIES), machine::logs);
    }
    assertEquals("False False", user.succeeds(
        "kubectl get nodes -o jsonpath='{.items[*].status.conditions[?(@.type==\"MemoryPressure\")].status}'"));
  }
}
