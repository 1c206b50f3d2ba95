package dev.keelson.localcluster.plan;

import dev.keelson.localcluster.plan.Step.BuildImages;
import dev.keelson.localcluster.plan.Step.CreateGroup;
import dev.keelson.localcluster.plan.Step.Delete;
import dev.keelson.localcluster.plan.Step.Print;
import dev.keelson.localcluster.plan.Step.RemoveGroup;
import dev.keelson.localcluster.plan.Step.Start;
import dev.keelson.localcluster.plan.Step.Stop;
import dev.keelson.localcluster.plan.Step.VacateCgroup;
import dev.keelson.localcluster.plan.Step.Write;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.pki.EncryptionKeys;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.serving.owner.Administrators;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Plans the steps that start the missing parts of a local cluster. The caller waits for readiness between phases. */
public record UpPlan(Layout layout, Host host) {
  /** The cluster's secrets: those in its files, or new ones. */
  public record Secrets(String proxyKey, JoinToken serverToken, EncryptionKeys firstEncryptionKey) {}

  /**
   * Stops the parts that are broken or have outdated settings. Afterwards, everything that still exists is complete and
   * has the new settings.
   *
   * @param before the settings of the running cluster
   */
  public List<Step> stopOutdated(Settings before, ObservedState running) {
    var changed = SettingsMerger.needingRestart(before, layout.settings());
    boolean hasNetwork = running.hasLink() && running.namespaces().contains(Layout.HUB)
        && running.namespaces().containsAll(running.nodes());
    boolean isBroken = running.files().contains(DownPlan.STOPPING) || (!running.nodes().isEmpty() && !hasNetwork);
    var steps = new ArrayList<Step>();
    if (running.hasMembers() && changed.isEmpty() && !isBroken) {
      if (running.processes().contains(Layout.HOLLOW) && layout.settings().differs(before, Setting.HOLLOW)) {
        steps.add(new Stop(List.of(Layout.HOLLOW)));
      }
      return steps;
    }
    if (running.hasMembers()) {
      steps.add(new Print(changed.isEmpty() ? "restarting the cluster, which was partly stopped ..."
          : "restarting the cluster to change " + LaunchCommands.commaList(changed, Setting::key)
          .replace(",", ", ") + " ..."));
    }
    steps.addAll(DownPlan.stop(layout, running, host.isRoot(), host.firewall()));
    return steps;
  }

  /** Starts the members, with their nodes if they have any. */
  public List<Step> start(ObservedState running, Secrets secrets) {
    var absent = layout.indexes().stream().filter(i -> !running.processes().contains(layout.processName(i))).toList();
    var steps = new ArrayList<Step>();
    steps.add(Write.readable(layout.file("up.conf"), layout.settings().text()));
    steps.add(writeSetting(Setting.PORT_BASE));
    if (!running.files().contains("pki")) { // a new cluster
      var file = layout.file("pki").resolve(SharedKeyFiles.ENCRYPTION);
      steps.add(Write.secret(file, secrets.firstEncryptionKey().text()));
    }
    if (layout.hasContainers()) {
      steps.addAll(prepare(running, secrets));
    }
    if (!absent.isEmpty()) {
      var noun = layout.hasContainers() ? "node" : "member";
      steps.add(new Print(layout.indexes().size() == 1 ? "starting one " + noun + " ..."
          : "starting " + absent.size() + " of 3 " + noun + "s ..."));
    }
    if (!layout.hasContainers()) {
      boolean peerTls = running.files().contains(Layout.PEER_TLS)
          || ObservedState.MEMBERS.stream().noneMatch(member -> running.files().contains(member + ".etcd"));
      if (peerTls) {
        steps.add(Write.readable(layout.file(Layout.PEER_TLS), ""));
      }
      absent.forEach(i -> steps.add(
          new Start(Layout.member(i), LaunchCommands.bareMember(layout, host, i, peerTls), Optional.empty())
              .withVariables(Map.of(Administrators.FILE_VARIABLE, layout.file(Layout.STORE_ADMINS).toString()))));
      return steps;
    }
    steps.addAll(networks(running, absent));
    steps.addAll(hubPrograms(running));
    absent.forEach(i -> steps.addAll(node(i)));
    // Running nodes too, because the command that started them may have been killed before this step.
    layout.indexes().forEach(i -> steps.add(new VacateCgroup(Layout.node(i))));
    return steps;
  }

  /** Saves a setting in a file of its own, for shell scripts. */
  private Step writeSetting(Setting setting) {
    return Write.readable(layout.file(setting.key()), layout.settings().get(setting) + "\n");
  }

  private List<Step> prepare(ObservedState running, Secrets secrets) {
    var steps = new ArrayList<Step>(List.of(writeSetting(Setting.NETWORK),
        Write.secret(layout.file("registry.key"), secrets.proxyKey()),
        Write.readable(layout.file("node.sh"), Scripts.text("node.sh")), new BuildImages(layout.samples())));
    steps.add(Write.program(layout.nodePrograms().resolve("sudo"), Scripts.text("sudo.sh")));
    steps.addAll(NodePrograms.write(layout, host, layout.nodePrograms()));
    if (!running.files().contains("join")) {
      // The servers publish it as soon as they are ready.
      steps.add(Write.secret(layout.serverToken(), secrets.serverToken().text() + "\n"));
    }
    return steps;
  }

  /** All networks exist before the first node starts, so a node that runs shows that they are complete. */
  private List<Step> networks(ObservedState running, List<Integer> absent) {
    var steps = new ArrayList<Step>();
    boolean hasIpv6 = host.network().hasIpv6();
    if (!running.namespaces().contains(Layout.HUB)) {
      steps.addAll(NetworkPlan.hub(layout, hasIpv6));
    }
    for (int index : absent) {
      if (running.namespaces().contains(Layout.node(index))) {
        // Recreates the namespace, so the node starts without old addresses, routes and rules, as after a boot.
        steps.addAll(NetworkPlan.removeNode(layout, index));
      }
      steps.addAll(NetworkPlan.node(layout, hasIpv6, index));
    }
    if (layout.settings().is(Setting.EGRESS)) {
      steps.addAll(EgressPlan.add(layout, host.firewall()));
      if (EgressPlan.nameServers(layout, host.network()).isEmpty()) {
        steps.add(
            new Print("warning: pods cannot resolve external names, because this machine has no DNS server with an"
            + " IPv4 address other than loopback: name one with --dns"));
      }
    }
    return steps;
  }

  private List<Step> hubPrograms(ObservedState running) {
    var hub = layout.name(Layout.HUB);
    var steps = new ArrayList<Step>(List.of(new CreateGroup(hub)));
    if (!running.processes().contains(Layout.FORWARDER)) {
      var command = new ArrayList<>(host.product().hubCommand());
      command.add(layout.directory().toString());
      steps.add(new Start(Layout.FORWARDER, command, Optional.of(hub)).withDirectory(layout.directory()));
    }
    if (layout.hasDockerRegistry() && !running.processes().contains(Layout.REGISTRY)) {
      var config = layout.file("registry.yml");
      steps.add(Write.readable(config, """
          version: 0.1
          log: {level: warn, accesslog: {disabled: true}}
          storage: {filesystem: {rootdirectory: '%s'}, delete: {enabled: true}}
          http: {addr: "%s:5000"}
          """.formatted(layout.samples().toString().replace("'", "''"), layout.ipv4().hub())));
      steps.add(new Start(Layout.REGISTRY,
          NetworkPlan.inNamespace(hub, List.of("docker-registry", "serve", config.toString())),
          Optional.of(hub)));
    }
    return steps;
  }

  private List<Step> node(int index) {
    var node = Layout.node(index);
    var name = layout.name(node);
    var disk = layout.file(node);
    var command = List.of("unshare", "--mount", "--uts", "--ipc", "--cgroup", "--pid", "--fork",
        "--kill-child=PWR", "bash", layout.file("node.sh").toString(), node, disk.toString(),
        layout.ipv4().node(index), layout.directory().toString(), host.product().home().toString(),
        host.product().javaHome().toString());
    return List.of(new RemoveGroup(name), new CreateGroup(name),
        Write.program(disk.resolve("services/member"), LaunchCommands.serverScript(layout, host, index)),
        Write.program(disk.resolve("services/agent"), LaunchCommands.agentScript(layout, host, index)),
        Write.readable(disk.resolve("etc/subuid"), subordinateIds(index)),
        Write.readable(disk.resolve("etc/subgid"), subordinateIds(index)),
        Write.readable(disk.resolve("resolv.conf"), EgressPlan.nameServers(layout, host.network()).stream()
            .map(server -> "nameserver " + server + "\n").collect(Collectors.joining())),
        new Start(node, NetworkPlan.inNamespace(name, command), Optional.of(name)));
  }

  /** Gives these accounts full access to the store, also if the cluster runs already. */
  public List<Step> grantStoreAccess(Set<Long> uids) {
    return List.of(Write.secret(layout.file(Layout.STORE_ADMINS),
        uids.stream().map(uid -> uid + "\n").collect(Collectors.joining())));
  }

  /**
   * The nodes share a kernel, so each has its own IDs for the user namespaces of 256 pods. They lie above those that
   * useradd, LXD and systemd assign.
   */
  private static String subordinateIds(int index) {
    int count = 256 << 16;
    return "kubelet:" + (0x7000_0000 + index * count) + ":" + count + "\n";
  }

  /** Writes the join token and the server URLs to the file that agents wait for. */
  public List<Step> writeJoinFile(Secrets secrets) {
    return List.of(Write.secret(layout.file("join"), secrets.serverToken().bearer() + "@"
        + LaunchCommands.commaList(layout.indexes(), i -> "https://" + layout.ipv4().node(i) + ":6443") + "\n"));
  }

  /** Adds the machine's routes to services, and to the pod CIDRs of each node. */
  public List<Step> addRoutes(Map<Integer, List<String>> podRanges) {
    return NetworkPlan.routes(layout, host.network().hasIpv6(), podRanges);
  }

  /** Starts the hollow nodes, unless none are wanted or they are already running. */
  public List<Step> startHollow(ObservedState running) {
    int count = layout.settings().number(Setting.HOLLOW);
    if (count == 0 || running.processes().contains(Layout.HOLLOW)) {
      return List.of();
    }
    // Deletes the old log, which would report them as ready.
    return List.of(new Print("starting " + count + " hollow nodes ..."), new Delete(List.of(layout.log(Layout.HOLLOW))),
        new Start(Layout.HOLLOW, LaunchCommands.hollow(layout, host), Optional.empty()));
  }
}
