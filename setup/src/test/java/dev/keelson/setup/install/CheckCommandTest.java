package dev.keelson.setup.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.setup.check.Probe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code keelson check} from its command line, and the same checks in init and join, on a {@link FakeMachine}. */
final class CheckCommandTest {
  private static final String URL = "https://10.0.0.1:6443";
  private static final String MODULES = "lib/modules/6.12.48+deb13-amd64/";

  @TempDir
  static Path keys;

  @TempDir
  Path directory;

  private FakeCluster cluster;
  private FakeMachine machine;

  @BeforeEach
  void createMachine() throws IOException {
    cluster = new FakeCluster(keys);
    machine = new FakeMachine(directory, cluster);
  }

  /** Runs the command, and asserts these texts, a fix for every problem, and that nothing has changed. */
  private String shows(String arguments, String... expected) throws IOException, InterruptedException {
    var before = machine.files();
    machine.changes.clear();
    var printed = machine.run(("check " + arguments).strip().split(" ", -1)).replaceAll(" +", " ");
    for (var text : expected) {
      assertTrue(printed.contains(text), () -> text + " is not in:\n" + printed);
    }
    assertFalse(Pattern.compile("(?m)^(error|warning|skipped) .*\n(?! fix: )").matcher(printed).find(), printed);
    assertEquals(List.of(), machine.changes);
    assertEquals(before, machine.files());
    return printed;
  }

  @Test
  void a_good_machine_passes_before_and_after_init() throws Exception {
    shows("", "ok versions containerd 1.7.24, runc 1.1.15", "0 errors, 0 warnings", "exit 0");
    assertFalse(machine.run("init", "--secure-port=7443").contains("Warning"));
    machine.listeners.put(7443, "keelson server (pid 1)");
    shows("", "as server", "ok ports 7443", "0 errors, 0 warnings, 0 skipped");
    machine.hasSystemd = false;
    shows("", "0 errors, 0 warnings");
  }

  @Test
  void json_has_every_finding_with_its_fix() throws Exception {
    machine.missingPrograms.add("nft");
    var document = new ObjectMapper().readTree(shows("-o json", "exit 1").replace("exit 1", ""));
    assertFalse(document.path("ok").asBoolean());
    assertEquals(List.of("programs: apt install nftables"), document.path("findings").valueStream()
        .filter(finding -> finding.path("status").asText().equals("error"))
        .map(finding -> finding.path("check").asText() + ": " + finding.path("fix").asText()).toList());
  }

  @Test
  void fedora_gets_its_own_packages_and_plugin_directory() throws Exception {
    machine.put("etc/os-release", "ID=\"rocky\"\r\nID_LIKE=\"rhel centos fedora\"\r\n");
    Files.move(directory.resolve("usr/lib"), directory.resolve("usr/libexec"));
    shows("", "usr/libexec/cni", "exit 0");
    machine.missingPrograms.addAll(List.of("conntrack", "ip", "ss"));
    shows("", "fix: dnf install conntrack-tools iproute\n", "exit 1");
  }

  @Test
  void an_old_or_missing_kubectl_is_a_warning_except_on_a_node() throws Exception {
    machine.outputs.put("kubectl version --client", "Client Version: v1.32.3\nKustomize Version: v5.5.0");
    shows("", "0 errors, 0 warnings");
    machine.outputs.put("kubectl version --client", "Client Version: version.Info{GitVersion:\"v1.20.2\"}");
    shows("", "warning versions kubectl 1.20.2 is older", "pkgs.k8s.io", "exit 0");
    machine.missingPrograms.add("kubectl");
    shows("", "warning programs kubectl is missing", "pkgs.k8s.io", "exit 0");
    assertFalse(shows("--as=node").contains("kubectl"));
  }

  @Test
  void an_old_containerd_matters_only_if_the_agent_runs_it() throws Exception {
    machine.outputs.put("containerd --version", "containerd github.com/containerd/containerd 1.4.13~ds1");
    shows("", "error versions containerd 1.4.13 is older than 1.6", "exit 1");
    shows("--runtime-endpoint=unix:///run/crio/crio.sock", "fix: systemctl enable --now crio", "exit 0");
  }

  @Test
  void a_guest_agent_that_can_deadlock_disk_images_is_named() throws Exception {
    machine.outputs.put("qemu-ga --version", "QEMU Guest Agent 7.2.19");
    shows("", "warning versions qemu-ga 7.2.19 is older than 10.0", "local-sized", "exit 0");
    machine.outputs.put("qemu-ga --version", "QEMU Guest Agent 10.0.2");
    shows("", "0 errors, 0 warnings");
  }

  @Test
  void a_raspberry_pi_without_the_memory_controller_is_stopped_unless_that_is_ignored() throws Exception {
    machine.put("sys/fs/cgroup/cgroup.controllers", "cpuset cpu io pids\n");
    machine.put("boot/firmware/cmdline.txt", "rootwait\n");
    shows("", "error cgroups", "cgroup_enable=memory", "/boot/firmware/cmdline.txt", "exit 1");
    var message = String.valueOf(assertThrows(UserError.class, () -> machine.run("init")).getMessage());
    assertTrue(message.contains("cmdline.txt") && message.endsWith("--ignore-checks=cgroups"), message);
    assertThrows(UserError.class, () -> machine.run("init", "--ignore-checks=swap"));
    assertThrows(UserError.class, () -> machine.run("init", "--ignore-checks=cgroups,typo"));
    assertEquals(List.of(), machine.changes);
    assertTrue(machine.run("init", "--ignore-checks=cgroups").contains("Warning (cgroups)"));
  }

  @Test
  void modules_may_be_loaded_built_in_installed_or_unknown() throws Exception {
    machine.delete(MODULES + "kernel/vxlan.ko.xz");
    machine.put("etc/os-release", "ID=ubuntu\nID_LIKE=debian\n");
    shows("", "warning modules the kernel module vxlan", "apt install linux-modules-extra-6.12.48", "exit 0");
    machine.put(MODULES + "modules.builtin", "kernel/drivers/net/vxlan/vxlan.ko\n");
    shows("", "0 errors, 0 warnings");
    machine.outputs.put("modprobe --dry-run --verbose br_netfilter", "insmod /bridge.ko\ninstall /bin/false \n");
    shows("", "is disabled in modprobe.d", "exit 1");
    machine.missingPrograms.add("modprobe");
    shows("", "apt install kmod && modprobe br_netfilter", "exit 1");
    machine.delete(MODULES + "modules.dep");
    shows("", "error modules the kernel module br_netfilter", "1 error,");
    machine.put("proc/sys/net/bridge/bridge-nf-call-iptables", "1");
    shows("", "skipped modules the kernel module veth", "exit 0");
  }

  @Test
  void swap_an_old_kernel_a_free_running_clock_and_a_full_disk_are_warnings() throws Exception {
    machine.put("proc/swaps", "Filename\tType\n/dev/zram0   partition\t8388604\t0\t100\n");
    machine.put("proc/sys/kernel/osrelease", "5.10.0-33-amd64\n");
    machine.put("sys/module/br_netfilter/refcnt", "0");
    machine.synchronizedClock = false;
    machine.disk = new Probe.Disk("ext4", 100L << 30, 12L << 30);
    shows("", "swapoff -a && systemctl mask dev-zram0.swap", "older than 5.13", "timedatectl set-ntp true",
        "below 15.0 GiB the node has DiskPressure", "0 errors, 4 warnings");
    shows("--eviction-hard=nodefs.available<1Gi", "0 errors, 3 warnings");
    machine.disk = new Probe.Disk("ext4", 100L << 30, 1 << 20);
    shows("", "error disk", "exit 1");
  }

  @Test
  void the_role_decides_how_much_memory_is_enough() throws Exception {
    machine.put("proc/meminfo", "MemTotal:         921600 kB\nMemFree:   1 kB\n");
    shows("--as=server", "ok memory 900 MiB");
    machine.put("proc/meminfo", "MemTotal:         419840 kB\n");
    shows("--as=node", "ok memory 410 MiB");
    shows("", "warning memory 410 MiB", "join this machine as a node", "exit 0");
    machine.put("proc/meminfo", "MemTotal:         419839 kB\n");
    shows("--as=node", "warning memory 409 MiB", "fix: add memory\n");
    machine.delete("proc/meminfo");
    shows("", "skipped memory", "exit 0");
  }

  @Test
  void the_pods_of_another_kubelet_are_a_warning() throws Exception {
    Files.createDirectories(directory.resolve("var/lib/kubelet/pods"));
    shows("", "0 errors, 0 warnings");
    machine.put("var/lib/kubelet/pods/1/etc-hosts", "");
    shows("", "warning directories /var/lib/kubelet/pods belongs to another program", "0 errors, 1 warning");
  }

  @Test
  void the_role_decides_whether_a_port_matters() throws Exception {
    machine.listeners.put(2379, "etcd (pid 7)");
    machine.put("proc/7/cgroup", "0::/system.slice/etcd.service\n");
    machine.put("proc/7/status", "Pid:\t7\nPPid:\t1\n");
    shows("", "warning ports port 2379 is in use by etcd", "fix: systemctl disable --now etcd.service", "exit 0");
    shows("--as=server", "error ports port 2379", "exit 1");
    shows("--as=server --listen-client-urls=http://127.0.0.1:12379", "0 errors, 0 warnings");
    shows("--as=node", "0 errors, 0 warnings");
    machine.listeners.put(10_250, "kubelet (pid 8)");
    machine.put("proc/net/udp", "  sl  local_address\n  812: 00000000:2118 00000000:0000 07\n");
    shows(URL, "fix: kill 8", "warning ports port 8472/udp", "exit 1");
  }

  @Test
  void ufw_and_docker_need_only_the_ports_between_machines() throws Exception {
    machine.outputs.put("iptables -w 10 -S", """
        -P INPUT DROP
        -P FORWARD DROP
        -A INPUT -j ufw-before-input
        -A DOCKER-USER -j RETURN
        -A ufw-before-input -i lo -j ACCEPT
        -A ufw-before-input -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT
        -A ufw-before-input -m conntrack --ctstate INVALID -j DROP
        -A ufw-before-input -j ufw-not-local
        -A ufw-before-input -j ufw-user-input
        -A ufw-not-local -m addrtype --dst-type LOCAL -j RETURN
        -A ufw-not-local -j DROP
        -A ufw-user-input -s 10.64.0.0/11 -j ACCEPT
        -A ufw-user-input -p tcp -m multiport --dports 22,2379:2380 -m comment --comment "a -j b" -j ACCEPT
        """);
    shows("--as=server", "fix: ufw allow 6443/tcp && ufw allow 10250/tcp && ufw allow 8472/udp\n",
        "ok firewall the FORWARD policy of iptables is DROP (Docker)", "exit 0");
    machine.outputs.merge("iptables -w 10 -S", "-A ufw-user-input -s 10.0.0.0/24 -j ACCEPT\n", String::concat);
    shows("--as=server", "0 errors, 0 warnings");
  }

  @Test
  void a_final_reject_and_firewalld_block_ports_too() throws Exception {
    machine.outputs.put("iptables -w 10 -S", """
        -P INPUT ACCEPT
        -A INPUT -p udp -m udp --dport 8472 -j ACCEPT
        -A INPUT -j REJECT --reject-with icmp-host-prohibited
        """);
    machine.outputs.put("firewall-cmd --list-all", "public (active)\n  target: default\n  ports: 1025-65535/tcp\n");
    shows("--as=node", "fix: iptables -I INPUT -p tcp --dport 10250 -j ACCEPT #",
        "fix: firewall-cmd --permanent --add-port=8472/udp && firewall-cmd --reload", "exit 0");
  }

  @Test
  void an_nftables_chain_that_drops_pod_traffic_is_an_error() throws Exception {
    machine.outputs.put("nft -j list chains", """
        {"nftables": [{"metainfo": {}},
          {"chain": {"family": "ip", "table": "filter", "name": "FORWARD", "hook": "forward", "policy": "drop"}},
          {"chain": {"family": "inet", "table": "filter", "name": "in", "hook": "input", "policy": "drop"}}]}""");
    machine.outputs.put("nft -nn list chain inet filter in", "iif \"lo\" accept\njump open\n");
    machine.outputs.put("nft -nn list chain inet filter open", "tcp dport { 22, 10000-11000 } accept\n");
    shows("--as=node", "fix: nft insert rule inet filter in ip saddr 10.64.0.0/11 accept",
        "fix: nft insert rule inet filter in udp dport 8472 accept #", "1 error, 1 warning");
    machine.outputs.put("nft -nn list chain inet filter in", "ip saddr 10.0.0.0/8 accept\n");
    shows("--as=node", "0 errors");
  }

  @Test
  void without_root_it_says_what_it_could_not_check() throws Exception {
    machine.run("join", cluster.ticket(JoinToken.forNodes(new SecureRandom())));
    machine.hasSystemd = false;
    machine.listeners.putAll(Map.of(10_250, "another process", 10_256, "another process"));
    machine.root = false;
    machine.put("etc/ufw/ufw.conf", "ENABLED=yes\n");
    shows(URL, "skipped firewall ufw is on", "ufw allow 10250/tcp", "skipped directories",
        "skipped ports ports of the agent are in use", "0 errors, 0 warnings, 3 skipped");
  }

  @Test
  void a_server_must_reach_the_store_of_every_other_server() throws Exception {
    var token = JoinToken.forServers(new SecureRandom());
    var ticket = cluster.ticket(token);
    cluster.servers.addAll(List.of("https://10.0.0.3:6443", "https://10.0.0.4:6443"));
    machine.unreachable.put("10.0.0.3:2380", Probe.Reach.BLOCKED);
    machine.unreachable.put("10.0.0.4:6443", Probe.Reach.BLOCKED);
    assertFalse(shows(ticket, "ok token", "warning servers 10.0.0.4:6443", "exit 0").contains(token.secret()));
    shows("--as=server " + ticket, "error servers 10.0.0.3:2380", "fix: on 10.0.0.3: ufw allow 2380/tcp", "exit 1");
    assertThrows(UserError.class, () -> machine.run("join", "--as=server", ticket));
    assertEquals(List.of(), machine.changes);
  }

  @Test
  void a_url_is_enough_to_check_the_way_and_the_clock() throws Exception {
    machine.clockAhead = Duration.ofMinutes(-7);
    shows(URL, "error clock this machine's clock is 7m behind", "exit 1");
    machine.unreachable.put("10.0.0.1:6443", Probe.Reach.REFUSED);
    shows(URL, "error servers 10.0.0.1:6443 (Kubernetes API) refuses", "exit 1");
    assertThrows(UserError.class, () -> machine.run("check", "10.0.0.1"));
  }

  @Test
  void a_wrong_token_setting_or_address_does_not_hide_other_findings() throws Exception {
    machine.put("etc/keelson/config.yaml", "port: many\n");
    machine.addresses = List.of();
    machine.missingPrograms.add("nft");
    shows("abcdef.0123456789abcdef@" + URL, "config.yaml, line 1", "error address", "error token", "4 errors");
  }
}
