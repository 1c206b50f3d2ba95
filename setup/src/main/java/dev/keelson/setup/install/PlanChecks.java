package dev.keelson.setup.install;

import dev.keelson.agent.runtime.containerd.DropIns;
import dev.keelson.agent.runtime.registry.Registries;
import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.join.Protection;
import dev.keelson.orchestrator.encryption.EncryptionConfig;
import dev.keelson.orchestrator.operations.backup.ScheduleFlags;
import dev.keelson.orchestrator.operations.shared.SharedSettings;
import dev.keelson.orchestrator.pki.PkiLimits;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.setup.check.Check;
import dev.keelson.setup.check.Finding;
import dev.keelson.setup.check.MachineChecks;
import dev.keelson.setup.check.MachineProfile;
import dev.keelson.setup.config.Key;
import dev.keelson.setup.config.Keys;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.MachineLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the settings that would make a {@link Plan} fail. {@link MachineChecks} checks the machine itself. */
final class PlanChecks {
  static final String DEFAULT_SERVICE_RANGE = "10.96.0.0/12";

  private final MachineLayout layout;
  private final Host host;
  private final Cluster cluster;
  private final Plan plan;

  /** Throws a UserError with cause and remedy. */
  @FunctionalInterface
  private interface Rule {
    void run() throws IOException;
  }

  PlanChecks(MachineLayout layout, Host host, Cluster cluster, Plan plan) {
    this.layout = layout;
    this.host = host;
    this.cluster = cluster;
    this.plan = plan;
  }

  /** Runs all checks, so that one run shows every problem. */
  List<Finding> problems() throws IOException {
    var problems = new ArrayList<Finding>();
    for (var rule : List.<Rule>of(this::checkSettings, this::checkRanges, this::checkDirectories, this::checkRegistries,
        this::checkDropIns, this::checkServerName,
        this::checkEncryption, this::checkNodeName, this::checkSharedSettings, this::checkVirtualAddress)) {
      try {
        rule.run();
      } catch (UserError problem) {
        problems.add(Check.CONFIGURATION.error(String.valueOf(problem.getMessage()), ""));
      }
    }
    // A machine that joins compares its clock with a server's.
    if (plan.role() == Role.FIRST_SERVER && host.now().isBefore(PkiLimits.EARLIEST_TIME)) {
      problems.add(Check.CLOCK.error("this machine's clock says " + host.now().truncatedTo(ChronoUnit.SECONDS)
          + ", so the cluster's certificates would expire when it is corrected", "timedatectl set-ntp true"));
    }
    return problems;
  }

  private void checkSettings() {
    WitnessSettings.check(plan.role(), plan.config());
    plan.role().programs().forEach(plan.config()::check);
    if (plan.role().isServer()) {
      var _ = plan.config().member();
      // A restore may still have to write a file that these settings name.
      if (plan.action() == Action.SET_UP) {
        plan.config().checkSingleSignOn();
        var _ = ScheduleFlags.parseFrom(plan.config().flags(Program.SERVER)).targets().volumes();
      }
      if (IpSyntax.parse(plan.identity().advertised()).orElseThrow().isLoopbackAddress()) {
        throw new UserError("other machines and pods cannot reach " + plan.identity().advertised()
            + ": give another --advertise-address");
      }
    }
  }

  private void checkRanges() {
    if (plan.role() != Role.FIRST_SERVER) {
      return;
    }
    for (var pods : plan.config().server("cluster-cidr").orElse(MachineProfile.DEFAULT_POD_RANGE).split(",", -1)) {
      for (var services : plan.config().server(ConfigPlan.SERVICE_RANGE).orElse(DEFAULT_SERVICE_RANGE).split(",", -1)) {
        if (pods.equals(services) || IpSyntax.contains(pods, services) || IpSyntax.contains(services, pods)) {
          throw new UserError("the pod range " + pods + " overlaps the service range " + services
              + ": give another --cluster-cidr or --" + ConfigPlan.SERVICE_RANGE);
        }
      }
    }
  }

  private void checkDirectories() {
    var directories = new ArrayList<>(List.of(layout.configDirectory(), plan.files().agentData()));
    if (plan.role().isServer()) {
      directories.addAll(List.of(plan.files().serverData(), plan.files().pki()));
      if (plan.files().serverData().normalize().equals(plan.files().agentData().normalize())) {
        throw new UserError("the server and the agent cannot share " + plan.files().agentData()
            + ": give each its own data-dir in " + layout.config());
      }
    }
    directories.forEach(this::checkAbsolute);
  }

  private void checkAbsolute(Path directory) {
    if (!directory.isAbsolute()) {
      throw new UserError("the directory \"" + directory + "\" in " + layout.config()
          + " is relative: write an absolute path");
    }
  }

  private void checkRegistries() {
    plan.config().agent("registries").map(Path::of).or(() -> Optional.of(layout.registries()).filter(Files::exists))
        .ifPresent(Registries::read);
  }

  private void checkDropIns() {
    try {
      var _ = DropIns.read(plan.config().agent("containerd-config-dir").map(Path::of)
          .orElse(DropIns.DEFAULT_DIRECTORY));
    } catch (IOException invalid) {
      throw new UserError(Causes.of(invalid), invalid);
    }
  }

  /** Checks the encryption configuration, except before a restore, which may bring the file. */
  private void checkEncryption() {
    var file = plan.config().server("encryption-provider-config");
    if (file.isPresent() && plan.role().isServer() && plan.replacement().isEmpty()) {
      try {
        var _ = EncryptionConfig.read(Path.of(file.get()));
      } catch (IOException invalid) {
        throw new UserError(Causes.of(invalid), invalid);
      }
    }
  }

  /**
   * Refuses a name in use, unless the token was made for it. Without the protection node-names, or for a server, it is
   * enough that the Node has this machine's address, as after a reset or a killed join.
   */
  private void checkNodeName() throws IOException {
    if (plan.cluster().isEmpty()) {
      return;
    }
    var joined = plan.cluster().get();
    boolean isProtected = plan.role() == Role.NODE && protectsNames();
    boolean replacesCredentials = plan.replacement()
        .filter(replacement -> replacement.parts().contains(Replacement.Part.NODE_CREDENTIALS)).isPresent();
    if (plan.files().nodeCredentials().isPresent() && !(isProtected && replacesCredentials)) {
      return;
    }
    var name = plan.identity().name();
    var known = cluster.node(joined, name);
    if (known.isEmpty() || cluster.nodeOfToken(joined).equals(Optional.of(name))) {
      return;
    }
    var node = known.get();
    if (isProtected || !(node.unclaimed() || plan.files().nodeUid().equals(Optional.of(node.uid()))
        || node.addresses().contains(plan.identity().address()))) {
      throw new UserError("the cluster already has a node named " + name + " (" + String.join(", ", node.addresses())
          + "): choose another name with --node-name=NAME, or if that machine is gone, run \"keelson remove " + name
          + "\" on a server" + (isProtected ? "; to take its place, use a token from \"keelson token --node=" + name
              + "\"" : ""));
    }
  }

  /** The cluster knows a server's Node by the member's name. */
  private void checkServerName() {
    var member = plan.config().server("name");
    var node = plan.config().agent("node-name");
    if (plan.action() == Action.SET_UP && plan.role().isServer() && plan.role().isNode() && !plan.files().hasMember()
        && protectsNames() && !member.equals(node)) {
      throw new UserError("with the protection node-names, a server and its node need the same name: give only one of"
          + " --name and --node-name");
    }
  }

  private boolean protectsNames() {
    return Protection.NODE_NAMES.isIn(plan.cluster().map(joined -> joined.settings().get(Protection.FLAG))
        .or(() -> plan.config().server(Protection.FLAG)).orElse(""));
  }

  private void checkSharedSettings() {
    if (plan.role() != Role.JOINING_SERVER || plan.keepsMember()) {
      return;
    }
    var shared = plan.cluster().map(Cluster.Verified::settings).orElse(Map.of());
    shared.forEach((name, value) -> Keys.find(Program.SERVER, name).filter(Key::isPath)
        .flatMap(_ -> SharedSettings.missingFile(name, value)).ifPresent(problem -> {
          throw new UserError(problem);
        }));
    for (var own : plan.config().values(Program.SERVER).values()) {
      var theirs = shared.get(own.key().name());
      // The server decides whether the order of a list matters.
      if (theirs != null && !Set.copyOf(own.key().items(List.of(theirs))).equals(Set.copyOf(own.items()))) {
        throw new UserError(own.place() + ": " + own.key().name() + " is \"" + own.text() + "\", but \"" + theirs
            + "\" in the cluster: remove the setting, because a joining server inherits it");
      }
    }
  }

  /** Checks that a new virtual address is unused. One that is already configured is held by a server. */
  private void checkVirtualAddress() {
    var address = plan.config().server(Plan.VIRTUAL_ADDRESS);
    if (plan.role() == Role.FIRST_SERVER && address.isPresent()
        && !(plan.files().isServer()
            && (plan.action() != Action.SET_UP || address.equals(plan.stored().server(Plan.VIRTUAL_ADDRESS))))) {
      host.checkUnused(address.get(), plan.identity().advertised());
    }
  }
}
