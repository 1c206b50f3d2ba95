package dev.keelson.setup.install;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.pki.Kubeconfig;
import dev.keelson.setup.check.MachineProfile;
import dev.keelson.setup.config.Keys;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.MachineLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Refuses a request that does not fit what the machine already is. Each method throws a {@link UserError}. */
final class ExistingSetup {
  private static final String RESET = "run \"keelson reset\" first, which deletes this machine's cluster data";

  /** The keys that cannot change, because a member's data and certificates are bound to them. */
  private static final List<String> FIXED_FOR_MEMBER =
      List.of("name", "advertise-address", "initial-advertise-peer-urls", "wal-dir");
  /** The address ranges, with their defaults. They cannot change, because nodes and services have addresses in them. */
  private static final Map<String, String> FIXED_FOR_CLUSTER = Map.of(
      "cluster-cidr", MachineProfile.DEFAULT_POD_RANGE, ConfigPlan.SERVICE_RANGE, PlanChecks.DEFAULT_SERVICE_RANGE);

  private final MachineLayout layout;
  private final MachineConfig config;
  private final MachineFiles files;

  ExistingSetup(MachineLayout layout, MachineConfig config) {
    this.layout = layout;
    this.config = config;
    this.files = MachineFiles.of(layout, config);
  }

  void checkRole(Role role, Action action) throws IOException {
    if (files.wasRemoved()) {
      throw new UserError("this machine was removed from its cluster: run \"keelson reset\", then \""
          + role.command() + "\" again");
    }
    checkWitness(role);
    if (role == Role.NODE && files.isServer()) {
      throw new UserError("this machine is already a server, and so also a node: to join as a node only, " + RESET);
    }
    if (files.hasMember() && !Files.exists(files.fingerprint(Program.SERVER)) && config.server("name").isEmpty()) {
      throw new UserError(files.serverData() + " has the data of a server that was started by hand: to keep it, write"
          + " its flags into " + layout.config() + "; otherwise " + RESET);
    }
    // Scripts rerun init, so a rerun after a loss of the data must not create a new cluster.
    var guard = files.guard(layout, Program.SERVER);
    if (role != Role.JOINING_SERVER && role.isNode() && config.agent(Keys.JOIN).isPresent() && guard.isLost()) {
      throw guard.missingDataError();
    }
    if (role == Role.FIRST_SERVER && action == Action.SET_UP && hasJoined()) {
      throw new UserError("this machine has joined a cluster, or is configured to: to finish that, run \"keelson join"
          + (files.isServer() ? " --as=server" : "") + "\"; to create a new cluster, " + RESET);
    }
  }

  private void checkWitness(Role role) throws IOException {
    if (role != Role.WITNESS && config.isWitness() && files.isServer() && config.agent(Keys.DATA_DIR).isEmpty()) {
      throw new UserError("this machine is a witness: to give it another role, " + RESET);
    }
    if (role == Role.WITNESS && ((files.isServer() && !config.isWitness())
        || Files.exists(files.fingerprint(Program.AGENT)) || !files.nodeKubeconfigs().isEmpty())) {
      throw new UserError("this machine is already a server or a node: to make it a witness, " + RESET);
    }
  }

  private boolean hasJoined() throws IOException {
    var node = nodeAuthorities();
    return config.server(Keys.JOIN).isPresent() || (config.agent(Keys.JOIN).isPresent() && !files.isServer())
        || (!node.isEmpty() && Collections.disjoint(node, files.serverAuthorities()));
  }

  private List<X509Certificate> nodeAuthorities() throws IOException {
    return files.nodeCredentials().map(Kubeconfig::authorities).orElse(List.of());
  }

  void checkCluster(Cluster.Verified cluster) throws IOException {
    if (hasOtherKeys(cluster)) {
      throw new UserError("this machine belongs to another cluster than " + cluster.server() + ": " + RESET);
    }
  }

  boolean hasOtherKeys(Cluster.Verified cluster) throws IOException {
    var server = files.serverAuthorities();
    // A first server that has not yet created its keys cannot be the one that has just answered.
    boolean other = server.isEmpty() && Files.exists(files.serverToken()) && config.server(Keys.JOIN).isEmpty();
    for (var own : List.of(files.isServer() ? server : List.<X509Certificate>of(), nodeAuthorities())) {
      other |= !own.isEmpty() && Collections.disjoint(own, cluster.authorities());
    }
    return other;
  }

  /** Refuses a change of directories, after which a program would start empty and leave its data behind. */
  void checkDirectories(MachineFiles planned) throws IOException {
    if (files.hasMember() && !(files.serverData().equals(planned.serverData()) && files.pki().equals(planned.pki()))) {
      throw new UserError("the server's data and keys are in " + files.serverData() + " and " + files.pki()
          + ", and cannot be moved by a flag: remove the flag, or " + RESET);
    }
    if (files.nodeCredentials().isPresent() && !files.agentData().equals(planned.agentData())) {
      throw new UserError("the node's data is in " + files.agentData()
          + ", and cannot be moved by a flag: remove --data-dir, or " + RESET);
    }
  }

  void checkUnchanged(Role role, MachineConfig planned) throws IOException {
    var joinedName = files.joinedName();
    if (joinedName.isPresent()) {
      checkEqual("node-name", joinedName.get(), planned.agent("node-name").orElse(""));
    }
    if (!files.hasMember() || !role.isServer()) {
      return;
    }
    for (var key : FIXED_FOR_MEMBER) {
      config.server(key).ifPresent(before -> checkEqual(key, before, planned.server(key).orElse("")));
    }
    if (joinedName.isPresent() && role == Role.FIRST_SERVER) {
      FIXED_FOR_CLUSTER.forEach((key, defaultRange) ->
          checkEqual(key, config.server(key).orElse(defaultRange), planned.server(key).orElse(defaultRange)));
    }
  }

  private static void checkEqual(String key, String before, String after) {
    if (!before.equals(after)) {
      throw new UserError("this machine was set up with " + key + " " + before + ", which cannot change to " + after
          + ": keep the old value, or " + RESET);
    }
  }
}
