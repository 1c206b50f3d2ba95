package dev.keelson.acceptance.install;

import static dev.keelson.acceptance.install.GuestNode.OUTSIDE_NAME;
import static dev.keelson.acceptance.install.WebApplication.PAGE;
import static dev.keelson.acceptance.install.WebApplication.fetchFrom;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** What ordinary machines do to a node: {@code ./dev test --machines}. All scenarios share one guest. */
@Tag("machines")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class GuestNodeIT {
  private static final String CONTAINERS = "kubectl get pods -l 'app in (web, client)' -o jsonpath='{..containerID}'";
  private static final String RESTART_AGENT = "systemctl restart keelson-agent\n";

  private static GuestNode node;
  private static Shell guest;
  private static Shell kubectl;

  private String undo = "";
  private boolean runsPods = true;

  @BeforeAll
  static void start() {
    Site.assumePossible();
    node = new GuestNode();
    node.install();
    node.join();
    guest = node.shell();
    kubectl = node.kubectl();
    node.startWebAndClient();
    node.awaitTraffic();
  }

  @AfterEach
  void undo() {
    if (runsPods) {
      guest.succeeds("set +e\n" + undo + "\ntrue");
      node.awaitTraffic();
    }
  }

  @AfterAll
  static void stop() {
    if (node != null) {
      node.close();
    }
  }

  @Test
  void cgroup_v2_has_slices_a_memory_figure_and_kills_whole_containers() {
    // An emulated agent that has just restarted can miss the server's short timeout.
    kubectl.until("1", "kubectl top node m1 --no-headers | grep -cE ' [1-9][0-9]+Mi '");
    var web = kubectl.succeeds(
        "kubectl get pods -l app=web -o jsonpath='{..containerStatuses[0].containerID}' | cut -d/ -f3").strip();
    assertEquals("1\n", guest.succeeds("systemctl daemon-reload\n"
        + "cat /sys/fs/cgroup/kubepods.slice/*/*/cri-containerd-" + web + ".scope/memory.oom.group"));
    assertEquals("", guest.succeeds("systemctl --failed --no-legend"));
  }

  @Test
  void containers_outlive_the_unit() {
    undo = "systemctl start keelson-agent";
    var before = kubectl.succeeds(CONTAINERS);
    var containerd = guest.containerdPid();
    assertEquals("inactive\n", guest.succeeds("systemctl stop keelson-agent\n"
        + "systemctl show --value -p ActiveState keelson-agent"));
    assertTrue(kubectl.succeeds(fetchFrom("10.0.0.1")).contains(PAGE));
    guest.succeeds(RESTART_AGENT);
    node.awaitTraffic();
    assertEquals(before, kubectl.succeeds(CONTAINERS), guest::logs);
    assertEquals(containerd, guest.containerdPid(), guest::logs);
  }

  /** Docker sets the policy only if it is the one that turns forwarding on. */
  @Test
  void docker_drops_forwarded_packets() {
    undo = """
        systemctl stop docker.socket docker; ip link delete docker0
        for tool in iptables ip6tables; do
          $tool -P FORWARD ACCEPT; $tool-save | grep -iv docker | $tool-restore
        done
        systemctl start keelson-agent""";
    guest.succeeds("""
        systemctl stop keelson-agent; sysctl net.ipv4.ip_forward=0; systemctl start docker
        iptables -S FORWARD | grep -x -- '-P FORWARD DROP'; systemctl start keelson-agent""");
    node.awaitTraffic();
  }

  @Test
  void ufw_drops_everything_but_the_ports_of_the_manual() {
    undo = "ufw --force reset";
    guest.succeeds("ufw allow 22/tcp; ufw allow 10250/tcp; ufw --force enable");
    node.awaitTraffic();
    guest.succeeds("ufw reload");
    node.awaitTraffic();
  }

  /** Debian's configuration of nftables begins by deleting all rules. The limit is below the periodic rewrite's. */
  @Test
  void the_firewall_is_reloaded() {
    undo = "systemctl stop nftables";
    guest.succeeds("systemctl start nftables; systemctl reload nftables");
    kubectl.succeeds("timeout 90 sh -c 'until " + fetchFrom("10.0.0.1") + "; do sleep 1; done'");
  }

  @Test
  void a_firewall_that_the_agent_cannot_open_makes_the_node_not_ready() {
    undo = "nft delete table inet strict";
    guest.succeeds("""
        nft add table inet strict
        nft add chain inet strict forward '{ type filter hook forward priority 0; policy drop; }'""");
    node.awaitReady("False");
    kubectl.untilContains("firewall", "kubectl get events --field-selector=involvedObject.kind=Node,type=Warning");
  }

  @Test
  void systemd_resolved_answers_on_loopback() {
    undo = """
        systemctl stop 'systemd-resolved*'; rm -r /etc/resolv.conf /etc/systemd/resolved.conf.d /run/systemd/resolve
        echo 'nameserver 10.0.0.254' >/etc/resolv.conf""";
    guest.succeeds("""
        printf '[Resolve]\\nDNS=10.0.0.254\\n' | install -D -m 644 /dev/stdin /etc/systemd/resolved.conf.d/outside.conf
        systemctl start systemd-resolved; ln -sf /run/systemd/resolve/stub-resolv.conf /etc/resolv.conf
        grep -x 'search [.]' /etc/resolv.conf""");
    node.awaitTraffic();
    var resolvers = runPod("\"dnsPolicy\": \"Default\"", "cat /etc/resolv.conf; ping -c 1 " + OUTSIDE_NAME);
    assertTrue(resolvers.contains("nameserver 10.0.0.254"), resolvers);
    var search = runPod("", "grep search /etc/resolv.conf").strip();
    assertFalse(search.endsWith("."), search);
  }

  @Test
  void dnsmasq_has_port_53() {
    undo = "systemctl stop dnsmasq";
    guest.succeeds("systemctl start dnsmasq; ss -Hlun | grep -F 0.0.0.0:53");
    node.awaitTraffic();
    guest.succeeds("pkill -9 -f 'agent.program.Dns[M]ain'\n" + RESTART_AGENT); // now dnsmasq is the first
    node.awaitTraffic();
  }

  @Test
  void swap_is_on() {
    undo = "swapoff /swap; rm /swap";
    guest.succeeds("fallocate -l 64M /swap; chmod 600 /swap; mkswap /swap; swapon /swap");
    guest.until("0", "cat /sys/fs/cgroup/kubepods.slice/memory.swap.max");
    var token = runPod("", "grep serviceaccount /proc/mounts");
    assertTrue(token.contains("noswap"), token);
  }

  @Test
  void the_umask_is_077() {
    var dropIn = "/etc/systemd/system/keelson-agent.service.d";
    undo = "rm -r " + dropIn + "; systemctl daemon-reload";
    guest.succeeds("""
        printf '[Service]\\nUMask=0077\\n' | install -D -m 644 /dev/stdin %s/umask.conf; systemctl daemon-reload
        systemctl stop keelson-agent; pkill -f 'containerd --confi[g].*keelson' || true
        systemctl start keelson-agent""".formatted(dropIn));
    node.awaitTraffic();
    runPod("\"securityContext\": {\"runAsUser\": 1000}", "cat /etc/resolv.conf /etc/hosts /etc/hostname");
  }

  /** Last, because the node cannot run pods afterwards. */
  @Order(Integer.MAX_VALUE)
  @Test
  void the_memory_controller_is_switched_off_at_boot() {
    runsPods = false;
    guest.succeeds("sync");
    node.site().cutPower(1);
    node.site().boot(1, "cgroup_disable=memory");
    var check = guest.run("keelson check");
    assertEquals(1, check.exit(), check::toString);
    assertTrue(check.out().contains("cgroup_disable=memory"), check::toString);
    guest.untilContains("cgroup_disable=memory", "journalctl -b -o cat -u keelson-agent");
  }

  @Test
  void a_reboot_runs_the_pre_stop_hook_while_the_network_works() {
    undo = "rm -r /var/lib/hook";
    kubectl.succeeds("""
        kubectl create -f - <<'END'
        apiVersion: v1
        kind: Pod
        metadata: {name: hooked}
        spec:
          volumes: [{name: out, hostPath: {path: /var/lib/hook, type: DirectoryOrCreate}}]
          containers:
          - name: c
            image: busybox:1
            command: [sh, -c, 'trap "echo stopped >>/out/log; exit" TERM; sleep 86400 & wait']
            lifecycle: {preStop: {exec: {command: [sh, -c, 'wget -qO- http://%s:5000/v2/ >>/out/log']}}}
            volumeMounts: [{name: out, mountPath: /out}]
        END
        kubectl wait --for=condition=Ready --timeout=15m pod/hooked""".formatted(OUTSIDE_NAME));
    node.site().reboot(1);
    assertEquals("{}stopped\n", guest.succeeds("cat /var/lib/hook/log"));
    node.awaitTraffic();
    kubectl.succeeds("kubectl delete pod hooked --ignore-not-found");
  }

  /** Returns what the command printed in a new pod with these further fields in its spec. */
  private static String runPod(String fields, String command) {
    return kubectl.succeeds("""
        trap 'kubectl delete pod once >&2' EXIT
        kubectl run once --image=busybox:1 --restart=Never --overrides='{"spec": {%s}}' -- sh -ec '%s' >&2
        kubectl wait --for=jsonpath='{.status.containerStatuses[0].state.terminated}' --timeout=15m pod/once >&2
        kubectl logs once
        test "$(kubectl get pod once -o jsonpath='{..terminated.exitCode}')" = 0""".formatted(fields, command));
  }
}
