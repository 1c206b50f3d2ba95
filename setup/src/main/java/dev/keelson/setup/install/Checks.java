package dev.keelson.setup.install;

import dev.keelson.agent.registry.Registries;
import dev.keelson.api.etcd.config.TcpAddress;
import dev.keelson.gotext.UserError;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.machine.Systemd;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds what would make a {@link Plan} fail, before anything is changed. To add a check, add it to {@link #all}. */
final class Checks {
  static final String DEFAULT_POD_RANGE = "10.64.0.0/11";
  static final String DEFAULT_SERVICE_RANGE = "10.96.0.0/12";

  private static final List<String> CNI_DIRECTORIES = List.of("/usr/lib/cni/", "/opt/cni/bin/");
  private static final List<String> CNI_PLUGINS = List.of("bridge", "host-local", "loopback", "portmap");

  private final MachineLayout layout;
  private final Host host;
  private final Systemd systemd;
  private final Cluster cluster;
  private final Plan plan;

  /** Throws a UserError with cause and remedy. */
  @FunctionalInterface
  private interface Check {
    void run() throws IOException, InterruptedException;
  }

  Checks(MachineLayout layout, Host host, Systemd systemd, Cluster cluster, Plan plan) {
    this.layout = layout;
    this.host = host;
    this.systemd = systemd;
    this.cluster = cluster;
    this.plan = plan;
  }

  private List<Check> all() {
    return List.of(this::settings, this::ranges, this::units, this::programs, this::directories, this::ports,
        this::registries, this::nodeName, this::sharedSettings, this::virtualAddress);
  }

  /** Runs all checks, so that one run shows every problem; each is a line of the error. */
  void run() throws IOException, InterruptedException {
    var problems = new ArrayList<String>();
    for (var check : all()) {
      try {
        check.run();
      } catch (UserError problem) {
        if (!problems.contains(problem.getMessage())) {
          problems.add(problem.getMessage());
        }
      }
    }
    if (!problems.isEmpty()) {
      throw new UserError(String.join("\n" + plan.role().command() + ": ", problems));
    }
  }

  private void settings() {
    plan.role().programs().forEach(plan.config()::check);
    if (plan.role().isServer()) {
      var _ = plan.config().member();
      if (IpSyntax.parse(plan.identity().advertised()).orElseThrow().isLoopbackAddress()) {
        throw new UserError("other machines and pods cannot reach " + plan.identity().advertised()
            + ": give another --advertise-address");
      }
    }
  }

  private void ranges() {
    if (plan.role() != Role.FIRST_SERVER) {
      return;
    }
    for (var pods : plan.config().server("cluster-cidr").orElse(DEFAULT_POD_RANGE).split(",", -1)) {
      for (var services : plan.config().server(ConfigPlan.SERVICE_RANGE).orElse(DEFAULT_SERVICE_RANGE).split(",", -1)) {
        if (pods.equals(services) || IpSyntax.contains(pods, services) || IpSyntax.contains(services, pods)) {
          throw new UserError("the range of pods, " + pods + ", overlaps that of services, " + services
              + ": give another --cluster-cidr or --" + ConfigPlan.SERVICE_RANGE);
        }
      }
    }
  }

  private void units() throws IOException, InterruptedException {
    for (var program : plan.role().programs()) {
      if (systemd.isRunning() && !systemd.state(Units.of(program)).installed()) {
        throw new UserError("the systemd unit " + Units.of(program) + " is missing or masked: install the .deb or run"
            + " the archive's install.sh, or run \"systemctl unmask " + Units.of(program) + "\"");
      }
    }
  }

  private void programs() {
    var config = plan.config();
    var packages = new LinkedHashMap<String, String>();
    if (config.agent("runtime-endpoint").isEmpty()) {
      var runtime = config.agent("oci-runtime").orElse("runc");
      packages.put("containerd", "containerd");
      packages.put(runtime, runtime.replaceFirst(".*/", ""));
    }
    packages.put("ip", "iproute2");
    packages.put("nft", "nftables");
    packages.put("conntrack", "conntrack");
    packages.put("sysctl", "procps");
    packages.put("setsid", "util-linux");
    if (config.agent("proxy-mode").filter("iptables"::equalsIgnoreCase).isPresent()) {
      packages.put("iptables", "iptables");
    }
    packages.keySet().removeIf(host::hasProgram);
    if (config.agent("runtime-endpoint").isEmpty() && CNI_DIRECTORIES.stream()
        .noneMatch(directory -> CNI_PLUGINS.stream().allMatch(plugin -> host.hasProgram(directory + plugin)))) {
      packages.put("the CNI plugins", "containernetworking-plugins");
    }
    if (!packages.isEmpty()) {
      throw new UserError("a node needs " + String.join(", ", packages.keySet()) + ", which this machine lacks: run"
          + " \"apt install " + String.join(" ", new TreeSet<>(packages.values()))
          + "\", or the equivalent on another distribution");
    }
  }

  private void directories() {
    var directories = new ArrayList<>(List.of(layout.configDirectory(), plan.files().agentData()));
    if (plan.role().isServer()) {
      directories.addAll(List.of(plan.files().serverData(), plan.files().pki()));
      if (plan.files().serverData().normalize().equals(plan.files().agentData().normalize())) {
        throw new UserError("the server and the agent cannot share " + plan.files().agentData()
            + ": give each its own data-dir in " + layout.config());
      }
    }
    directories.forEach(this::checkWritable);
  }

  private void checkWritable(Path directory) {
    if (!directory.isAbsolute()) {
      throw new UserError("the directory \"" + directory + "\" in " + layout.config()
          + " would depend on where a program is started: write an absolute path");
    }
    var existing = directory;
    while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    if (!Files.isDirectory(existing)) {
      throw new UserError("cannot create " + directory + " because " + existing + " is not a directory: move it away");
    }
    if (!Files.isWritable(existing)) {
      throw new UserError("cannot write to " + existing + ": mount its file system read-write"
          + (directory.equals(layout.configDirectory()) ? "" : ", or choose another place with --data-dir"));
    }
  }

  private void ports() throws IOException, InterruptedException {
    for (var program : plan.role().programs()) {
      if (systemd.isRunning() && systemd.state(Units.of(program)).isActive()) {
        continue; // the ports are its own
      }
      for (var port : ports(program).entrySet()) {
        var listener = host.listener(port.getKey()).filter(owner -> !isStartedByHand(program, owner));
        if (listener.isPresent()) {
          throw new UserError("port " + port.getKey().getPort() + " is in use by " + listener.get() + ": stop it"
              + (listener.get().startsWith("etcd ") ? " (\"systemctl disable --now etcd\" or keelson-etcd)" : "")
              + ", or choose another port with --" + port.getValue());
        }
      }
    }
  }

  /** Without systemd, an earlier run has asked the user to start the program. */
  private boolean isStartedByHand(Program program, String listener) {
    return !systemd.isRunning() && Files.exists(plan.files().fingerprint(program))
        && listener.startsWith("keelson " + program.command());
  }

  /** With the flag that changes each. */
  private Map<InetSocketAddress, String> ports(Program program) {
    var config = plan.config();
    var ports = new LinkedHashMap<InetSocketAddress, String>();
    if (program == Program.AGENT) {
      ports.put(new InetSocketAddress(Integer.parseInt(config.agent("port").orElse("10250"))), "port=PORT");
      return ports;
    }
    var member = config.member();
    ports.put(plan.apiListener(), "secure-port=PORT");
    Map.of("listen-client-urls=http://127.0.0.1:PORT", member.client().places(),
        "listen-peer-urls=" + Identity.url(plan.identity().address(), "PORT"), member.member().peerPlaces(),
        "listen-metrics-urls", member.client().metricsPlaces()).entrySet().stream().sorted(Map.Entry.comparingByKey())
        .forEach(flag -> flag.getValue().stream().map(TcpAddress::address)
            .forEach(address -> ports.put(address, flag.getKey())));
    return ports;
  }

  private void registries() {
    plan.config().agent("registries").map(Path::of).or(() -> Optional.of(layout.registries()).filter(Files::exists))
        .ifPresent(Registries::read);
  }

  /** A node with this machine's address is this machine, after a reset or a join that was killed. */
  private void nodeName() throws IOException {
    if (plan.cluster().isEmpty() || plan.files().nodeCredentials().isPresent()) {
      return;
    }
    var name = plan.identity().name();
    var addresses = cluster.nodeAddresses(plan.cluster().get(), name);
    if (addresses.isPresent() && !addresses.get().contains(plan.identity().address())) {
      throw new UserError("the cluster already has a node named " + name + " (" + String.join(", ", addresses.get())
          + "): choose another name with --node-name=NAME, or if that machine is gone, run \"keelson remove " + name
          + "\" on a server");
    }
  }

  private void sharedSettings() {
    if (plan.role() != Role.JOINING_SERVER || plan.files().hasMember()) {
      return;
    }
    var shared = plan.cluster().map(Cluster.Verified::settings).orElse(Map.of());
    for (var own : plan.config().values(Program.SERVER).values()) {
      var theirs = shared.get(own.key().name());
      // The server decides whether the order of a list matters.
      if (theirs != null && !Set.copyOf(own.key().items(List.of(theirs))).equals(Set.copyOf(own.items()))) {
        throw new UserError(own.place() + ": " + own.key().name() + " is \"" + own.text() + "\", but \"" + theirs
            + "\" in the cluster: remove the setting, because a joining server inherits it");
      }
    }
  }

  /** Once it is configured, a server answers at the address. */
  private void virtualAddress() {
    var address = plan.config().server(Plan.VIRTUAL_ADDRESS);
    if (plan.role() == Role.FIRST_SERVER && address.isPresent()
        && !(plan.files().isServer() && address.equals(plan.stored().server(Plan.VIRTUAL_ADDRESS)))) {
      host.checkUnused(address.get(), plan.identity().advertised());
    }
  }
}
