package dev.keelson.setup.install;

import dev.keelson.base.Sha256;
import dev.keelson.base.TextFile;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.pki.EncryptionKeys;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.serving.log.Logs;
import dev.keelson.setup.check.Findings;
import dev.keelson.setup.check.MachineChecks;
import dev.keelson.setup.check.MachineProfile;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.machine.MachineLock;
import dev.keelson.setup.machine.Systemctl;
import dev.keelson.setup.machine.Systemd;
import dev.keelson.setup.status.Installation;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Runs the steps of init, join, rejoin and restore: plan, check, write, start, wait. Nothing is changed before all
 * checks have passed. A program with outdated settings is stopped before its fingerprint is written, so after a kill at
 * any point it either runs with the settings of its fingerprint or is stopped, and the next run can finish.
 */
final class Installer {
  private final MachineLayout layout;
  private final Host host;
  private final Systemd systemd;
  private final Cluster cluster;
  private final Progress progress;

  Installer(MachineLayout layout, Host host, Systemd systemd, Cluster cluster, PrintWriter out) {
    this.layout = layout;
    this.host = host;
    this.systemd = systemd;
    this.cluster = cluster;
    this.progress = new Progress(out, host);
  }

  @FunctionalInterface
  interface Job {
    void run(Installer installer) throws IOException, InterruptedException;
  }

  static void onThisMachine(PrintWriter out, Job job) throws IOException, InterruptedException {
    Logs.start("off", List.of(), false); // the API client logs its retries, which are expected here
    try (var cluster = new ApiCluster()) {
      job.run(new Installer(MachineLayout.SYSTEM, new LinuxHost(), new Systemctl(), cluster, out));
    }
  }

  /** Runs init or join. */
  void run(Request request) throws IOException, InterruptedException {
    try (var _ = lock()) {
      CloneCheck.refuseClone(layout, host, cluster);
      install(new Planner(layout, host, cluster, progress).plan(request), request);
    }
  }

  /** @param request has the role of a node unless the user has named one */
  void rejoin(Request request) throws IOException, InterruptedException {
    try (var _ = lock()) {
      var stored = MachineConfig.read(layout);
      if (Identity.fromConfig(stored).isEmpty()) {
        throw new UserError("this machine has not been set up by \"keelson init\" or \"keelson join\": run \"keelson"
            + " join TOKEN@URL\"");
      }
      CloneCheck.refuseClone(layout, host, cluster);
      var files = MachineFiles.of(layout, stored);
      var planner = new Planner(layout, host, cluster, progress);
      if (stored.isWitness() || request.role() == Role.WITNESS) {
        var own = request.role() == Role.NODE ? request.withRole(Role.WITNESS) : request;
        if (own.ticket().isEmpty() && !new AddressChange(stored, own, host).apply().text().equals(stored.text())) {
          throw new UserError("the servers must learn this witness's new address: give the value that \"keelson token"
              + " --as=server\" prints on one of them");
        }
        install(planner.plan(own), own);
      } else if (!files.isServer() || request.ticket().isPresent()) {
        var own = files.isServer() ? request.withRole(Role.JOINING_SERVER) : request;
        install(planner.plan(own), own);
      } else if (new AddressChange(stored, request, host).apply().text().equals(stored.text())) {
        var own = request.withRole(files.hasMember() ? Role.FIRST_SERVER : Role.JOINING_SERVER);
        install(planner.plan(own), own);
      } else {
        runRestore(request.withRole(Role.FIRST_SERVER), own -> own.fromOwnData(false));
      }
    }
  }

  @FunctionalInterface
  interface RestoreSource {
    Plan plan(RestorePlanner planner) throws IOException, InterruptedException;
  }

  void restore(Request request, RestoreSource source) throws IOException, InterruptedException {
    try (var _ = lock()) {
      if (MachineConfig.read(layout).isWitness()) {
        throw new UserError("this machine is a witness, which serves no API: restore on a server; to use this machine's"
            + " data there, run \"keelson backup save\" here");
      }
      runRestore(request, source);
    }
  }

  private void runRestore(Request request, RestoreSource source) throws IOException, InterruptedException {
    try (var planner = new RestorePlanner(layout, cluster, progress, request)) {
      install(source.plan(planner), request, planner::recopyAfterStop);
    }
  }

  private MachineLock lock() throws IOException {
    if (!host.isRoot()) {
      throw new UserError("only root can set up this machine: run the command with sudo");
    }
    var lock = MachineLock.acquire(layout, () -> progress.step("Waiting for another init, join or reset to end"));
    progress.step("Checking this machine");
    return lock;
  }

  /** Runs when the programs have stopped, before any file is replaced. */
  @FunctionalInterface
  private interface WhenStopped {
    void run(Plan plan) throws IOException;
  }

  private void install(Plan plan, Request request) throws IOException, InterruptedException {
    install(plan, request, _ -> { });
  }

  private void install(Plan plan, Request request, WhenStopped whenStopped) throws IOException, InterruptedException {
    check(plan, request);
    if (!systemd.isRunning() && plan.replacement().isPresent() && isRunByHand(plan)) {
      throw new UserError("the server or the agent is running, and there is no systemd to stop it: stop both, and run"
          + " the command again");
    }
    if (plan.action() == Action.REJOIN && plan.role().isServer() && plan.keepsMember() && plan.cluster().isPresent()) {
      cluster.updatePeerUrls(plan.cluster().get(), plan.files().memberId().orElse(""), plan.peerUrls());
    }
    if (systemd.isRunning()) {
      start(plan, request, whenStopped);
    } else {
      writeWithoutSystemd(plan);
    }
  }

  private boolean isRunByHand(Plan plan) {
    return (plan.role().isServer() && host.portOwner(plan.apiListener()).isPresent())
        || !Installation.lockHolders(plan.files().serverData().resolve("member/lock")).isEmpty()
        || !Installation.lockHolders(plan.files().agentData().resolve("lock")).isEmpty();
  }

  private void check(Plan plan, Request request) throws IOException, InterruptedException {
    var all = new ArrayList<>(new PlanChecks(layout, host, cluster, plan).problems());
    var configured = plan.role().programs().stream()
        .filter(program -> Files.exists(plan.files().fingerprint(program))).collect(Collectors.toSet());
    var peers = plan.cluster()
        .map(joined -> new MachineProfile.Peers(List.of(joined.server()), cluster.servers(joined), true));
    all.addAll(new MachineChecks(layout, host, systemd).run(new MachineProfile(
        plan.role().use(), plan.config(),
        plan.cluster().map(Cluster.Verified::settings).orElse(Map.of()), plan.files().data(plan.role()), configured,
        Optional.of(plan.identity().address()), peers.orElse(MachineProfile.Peers.NONE))));
    var findings = new Findings(all).ignoring(request.ignored());
    findings.warnings().forEach(progress::step);
    findings.requireNoErrors(plan.command());
  }

  private void start(Plan plan, Request request, WhenStopped whenStopped) throws IOException, InterruptedException {
    var units = new Units(systemd, progress);
    for (var program : plan.role().programs().reversed()) {
      if (plan.replacement().isPresent()) {
        units.suspend(program);
      } else {
        units.stopIfStale(program, hasChanged(plan, program));
      }
    }
    whenStopped.run(plan);
    replaceAndWrite(plan, !plan.files().hasMember() && systemd.state(Program.SERVER.unit()).isStopped());
    if (plan.role().isServer()) {
      var _ = units.start(Program.SERVER);
    }
    var now = host.now();
    var agentStart = plan.role().isNode() && units.start(Program.AGENT) ? now : Instant.EPOCH;
    new Readiness(plan, cluster, units, progress, request.timeout()).await(agentStart);
    updateGuards(plan);
    summarize(plan, true);
  }

  /** Writes the files, and prints the commands with which the user starts the programs. */
  private void writeWithoutSystemd(Plan plan) throws IOException, InterruptedException {
    boolean serverRuns = plan.role().isServer() && host.portOwner(plan.apiListener()).isPresent();
    replaceAndWrite(plan, !serverRuns);
    progress.print("\nsystemd is not running, so nothing was started. Unless already running with these settings, run "
        + (plan.role().programs().size() > 1 ? "both commands, each in its own terminal or"
            : "this command in a terminal or")
        + " as a service:\n");
    for (var program : plan.role().programs()) {
      progress.print("  sudo keelson " + program.command() + " --config=" + layout.config());
    }
    summarize(plan, serverRuns);
  }

  private void replaceAndWrite(Plan plan, boolean withNodeToken) throws IOException {
    if (plan.replacement().isPresent()) {
      plan.replacement().get().apply(layout, plan, progress);
    }
    write(plan, withNodeToken);
    if (plan.replacement().isPresent() && plan.role().isServer()) {
      new Staging(plan.files().serverData()).finish();
    }
  }

  /** @param withNodeToken whether the next start of the server must register a node token */
  private void write(Plan plan, boolean withNodeToken) throws IOException {
    var files = plan.files();
    Files.createDirectories(layout.configDirectory());
    if (plan.role().isNode()) {
      Files.createDirectories(files.agentData());
    }
    if (plan.role().isServer()) {
      createPrivate(files.serverData());
    }
    if (plan.role() == Role.FIRST_SERVER) {
      createPrivate(files.pki());
      new JoinInstructions(plan, host, cluster).writeTokens(withNodeToken);
      writeEncryptionKey(plan);
    }
    if (plan.config().text().equals(plan.stored().text())) {
      progress.step(layout.config() + " is up to date");
    } else {
      host.write(layout.config(), plan.config().text());
      progress.step("Wrote " + layout.config() + (plan.role().isNode() ? " (node " : " (witness ")
          + plan.identity().name() + ", address " + plan.identity().address() + ")");
    }
    for (var program : plan.role().programs()) {
      if (hasChanged(plan, program)) {
        host.write(files.fingerprint(program), fingerprint(plan, program));
      }
    }
    updateGuards(plan);
  }

  private void updateGuards(Plan plan) throws IOException {
    for (var program : plan.role().programs()) {
      plan.files().guard(layout, program).updateMarker();
    }
  }

  static void createPrivate(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory.resolveSibling("."));
      Files.createDirectory(
          directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
  }

  /**
   * Generates the encryption key of a new cluster; an existing cluster uses "keelson secrets rotate". Skipped if
   * several servers found the cluster together, because each would get a different key.
   */
  private void writeEncryptionKey(Plan plan) throws IOException {
    var file = plan.files().pki().resolve(SharedKeyFiles.ENCRYPTION);
    boolean isAlone = plan.config().server("initial-cluster").filter(members -> members.contains(",")).isEmpty();
    if (isAlone && !plan.files().hasMember() && !Files.exists(file)
        && plan.config().server("encryption-provider-config").isEmpty()) {
      host.write(file, EncryptionKeys.first(new SecureRandom()).text());
    }
  }

  private static boolean hasChanged(Plan plan, Program program) throws IOException {
    return !TextFile.textIfExists(plan.files().fingerprint(program)).equals(fingerprint(plan, program));
  }

  private static String fingerprint(Plan plan, Program program) {
    // Sorted by key only: the order of a list's items matters.
    var flags = plan.config().values(program).values().stream()
        .map(value -> value.key().name() + "=" + value.text()).sorted().toList();
    return Sha256.hex(String.join("\n", flags)) + "\n";
  }

  private void summarize(Plan plan, boolean serverRuns) throws IOException, InterruptedException {
    if (!plan.role().isServer()) {
      plan.cluster().flatMap(joined -> NatHint.of(plan.identity().address(), joined.server(), joined.settings()))
          .ifPresent(hint -> progress.print("\n" + hint));
      progress.print("\nOn a server, \"sudo keelson status\" lists the nodes.");
      return;
    }
    if (plan.role() == Role.WITNESS) {
      progress.print("\nThis machine holds the cluster's data and keys, so protect it like a server.");
      return;
    }
    var kubeconfig = plan.files().adminKubeconfig();
    progress.print("""

        To use the cluster as root:

          export KUBECONFIG=%s
          kubectl get nodes

        As another user, copy that file first: mkdir -p ~/.kube && sudo install -m 600 -o "$USER" %s ~/.kube/config\
        """.formatted(kubeconfig, kubeconfig));
    if (plan.action() == Action.RESTORE) {
      progress.print("\nFormer machines stay NotReady until they reach this server. For each that will not come back,"
          + " run \"keelson remove NAME\".");
    }
    if (plan.role() == Role.FIRST_SERVER) {
      var lines = new JoinInstructions(plan, host, cluster);
      progress.print("\n" + (serverRuns ? lines.current() : lines.beforeStart()).stripTrailing());
    }
  }
}
