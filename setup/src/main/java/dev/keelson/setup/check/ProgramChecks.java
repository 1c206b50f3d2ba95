package dev.keelson.setup.check;

import dev.keelson.agent.runtime.containerd.CniPlugins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that the programs which the agent runs are installed, and recent enough. */
record ProgramChecks(Path root, Probe probe, MachineProfile needs, Distribution distribution) {
  private static final String INSTALL_KUBECTL =
      "install kubectl from Kubernetes' repository pkgs.k8s.io; see https://kubernetes.io/docs/tasks/tools/";

  /** Returns the required programs, and the Debian package of each. */
  private Map<String, String> required() {
    var packages = new LinkedHashMap<String, String>();
    if (needs.hasOwnRuntime()) {
      packages.put("containerd", "containerd");
      packages.put(needs.ociRuntime(), needs.ociRuntime().replaceFirst(".*/", ""));
    }
    List.of("ip", "bridge", "ss").forEach(program -> packages.put(program, "iproute2"));
    packages.put("nft", "nftables");
    packages.put("conntrack", "conntrack");
    packages.put("sysctl", "procps");
    packages.put("setsid", "util-linux");
    if (needs.config().agent("proxy-mode").filter("iptables"::equalsIgnoreCase).isPresent()) {
      packages.put("iptables", "iptables");
    }
    if (needs.podNetwork().equals("wireguard")) {
      packages.put("wg", "wireguard-tools");
    }
    return packages;
  }

  List<Finding> installed() {
    var missing = required();
    var found = new ArrayList<>(missing.keySet());
    missing.keySet().removeIf(probe::hasProgram);
    if (needs.hasOwnRuntime()) {
      try {
        var directory = CniPlugins.find(
            CniPlugins.DIRECTORIES.stream().map(each -> root.resolve(each.toString().substring(1))).toList());
        found.add("the CNI plugins in " + directory);
      } catch (IOException absent) {
        missing.put("the CNI plugins (" + String.valueOf(absent.getMessage()).replaceAll("^CNI plugins |;.*", "") + ")",
            "containernetworking-plugins");
      }
    }
    var findings = new ArrayList<>(List.of(missing.isEmpty() ? Check.PROGRAMS.ok(String.join(", ", found))
        : Check.PROGRAMS.error("a node needs " + String.join(", ", missing.keySet()) + ", which this machine lacks",
            distribution.install(missing.values()))));
    if (!missing.containsKey("iptables") && !probe.hasProgram("iptables")) {
      findings.add(Check.PROGRAMS.warning("iptables is missing, so pods with a hostPort may not start",
          distribution.install("iptables")));
    }
    if (needs.mayBeServer() && !probe.hasProgram("kubectl")) {
      findings.add(Check.PROGRAMS.warning("kubectl is missing; you need it to use the cluster from this machine",
          INSTALL_KUBECTL));
    }
    needs.config().agent("runtime-endpoint").map(endpoint -> endpoint.replaceFirst("^unix://", ""))
        .filter(socket -> Files.notExists(root.resolve(socket.replaceFirst("^/+", ""))))
        .ifPresent(socket -> findings.add(Check.PROGRAMS.warning("the socket " + socket + " of --runtime-endpoint does"
            + " not exist, and the agent will wait for it",
            "systemctl enable --now " + (socket.contains("crio") ? "crio" : "containerd"))));
    return findings;
  }

  List<Finding> versions() throws InterruptedException {
    var findings = new ArrayList<Finding>();
    var versions = new ArrayList<String>();
    var programs = needs.hasOwnRuntime() ? List.of("containerd", needs.ociRuntime(), "nft", "iptables", "conntrack")
        : List.of("nft", "iptables", "conntrack");
    for (var program : programs.stream().filter(probe::hasProgram).toList()) {
      var name = program.replaceFirst(".*/", "");
      var version = probe.output(program, "--version").flatMap(Version::findIn);
      var install = distribution.install(required().getOrDefault(program, name));
      if (version.isEmpty()) {
        findings.add(Check.VERSIONS.skipped("\"" + program + " --version\" fails or prints no version", install));
      } else {
        tooOld(name, version.get(), install).ifPresentOrElse(
            findings::add, () -> versions.add(name + " " + version.get().text()));
      }
    }
    if (!versions.isEmpty()) {
      findings.addFirst(Check.VERSIONS.ok(String.join(", ", versions)));
    }
    oldKubectl().ifPresent(findings::add);
    oldGuestAgent().ifPresent(findings::add);
    return findings;
  }

  /** Warns of an old kubectl, such as Debian 12's 1.20. Ignores builds without a version, which report 0.0. */
  private Optional<Finding> oldKubectl() throws InterruptedException {
    if (!needs.mayBeServer()) {
      return Optional.empty();
    }
    return probe.output("kubectl", "version", "--client").flatMap(Version::findIn)
        .filter(version -> version.major() > 0 && version.isBefore(1, 27))
        .map(version -> Check.VERSIONS.warning("kubectl " + version.text()
            + " is older than 1.27, and lacks commands such as \"auth whoami\"", INSTALL_KUBECTL));
  }

  /** Before 10.0, qemu-ga may freeze a disk before a disk image on it, which can then never be flushed. */
  private Optional<Finding> oldGuestAgent() throws InterruptedException {
    return probe.output("qemu-ga", "--version").flatMap(Version::findIn).filter(version -> version.isBefore(10, 0))
        .map(version -> Check.VERSIONS.warning("qemu-ga " + version.text() + " is older than 10.0, so a snapshot by the"
            + " hypervisor can hang this machine if it has disk images of the class local-sized",
            "update qemu-guest-agent, or turn off the freezing of this guest in the hypervisor's backups"));
  }

  private static Optional<Finding> tooOld(String name, Version version, String install) {
    var found = name + " " + version.text() + " is older than ";
    if (name.equals("containerd") && version.isBefore(1, 6)) {
      return Optional.of(Check.VERSIONS.error(found + "1.6, the first version with the CRI v1 API", install));
    }
    if (name.equals("runc") && version.isBefore(1, 1)) {
      return Optional.of(Check.VERSIONS.warning(found + "1.1, the oldest version that is tested", install));
    }
    return name.equals("nft") && version.isBefore(1, 0)
        ? Optional.of(Check.VERSIONS.warning(found + "1.0, and may refuse the rules of Services", install))
        : Optional.empty();
  }
}
