package dev.keelson.setup.install;

import dev.keelson.agent.node.join.KnownServers;
import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.client.join.ClusterDiscovery;
import dev.keelson.orchestrator.client.join.JoinTicket;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.setup.check.Check;
import dev.keelson.setup.check.Finding;
import dev.keelson.setup.check.Findings;
import dev.keelson.setup.check.MachineChecks;
import dev.keelson.setup.check.MachineProfile;
import dev.keelson.setup.config.Keys;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.machine.Systemd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The steps of {@code keelson check}. Where init and join stop at a wrong setting, address or token, it records a
 * finding and continues. The command's thread uses an instance for one run.
 */
final class Inspection {
  private final MachineLayout layout;
  private final Host host;
  private final Systemd systemd;
  private final Cluster cluster;
  private final List<Finding> findings = new ArrayList<>();

  @FunctionalInterface
  private interface Step<T> {
    T run() throws IOException, InterruptedException;
  }

  Inspection(MachineLayout layout, Host host, Systemd systemd, Cluster cluster) {
    this.layout = layout;
    this.host = host;
    this.systemd = systemd;
    this.cluster = cluster;
  }

  /** @param target {@code TOKEN@URL} or {@code URL} */
  Findings run(Optional<MachineProfile.MachineRole> named, Optional<String> target, Map<String, List<String>> flags)
      throws IOException, InterruptedException {
    var given = target.map(Inspection::urls).orElse(List.of());
    var empty = MachineConfig.empty(layout);
    var stored = attempt(Check.CONFIGURATION, () -> MachineConfig.read(layout)).orElse(empty);
    var configured = configured(MachineFiles.of(layout, stored));
    var use = named.orElse(stored.isWitness() ? MachineProfile.MachineRole.WITNESS
        : configured.contains(Program.SERVER) ? MachineProfile.MachineRole.SERVER
        : target.isPresent() || !configured.isEmpty() ? MachineProfile.MachineRole.NODE
        : MachineProfile.MachineRole.UNDECIDED);
    boolean joins = stored.server(Keys.JOIN).isPresent()
        || (target.isPresent() && !configured.contains(Program.SERVER));
    var role = use == MachineProfile.MachineRole.NODE ? Role.NODE : use == MachineProfile.MachineRole.WITNESS
        ? Role.WITNESS : joins ? Role.JOINING_SERVER : Role.FIRST_SERVER;
    var request = new Request(
        Action.SET_UP, role, target.filter(text -> text.contains("@")), flags, Duration.ZERO, Set.of());
    var editor = new ConfigPlan(layout, request, stored);
    var valid = attempt(Check.CONFIGURATION, () -> validated(role, editor.withFlags()));
    var flagged = valid.orElse(empty);
    var files = MachineFiles.of(layout, flagged);

    var joined = request.ticket().isEmpty() ? Optional.<Cluster.Verified>empty() : verify(request, flagged);
    var shared = joined.map(Cluster.Verified::settings).orElse(Map.of());
    var identity = attempt(Check.ADDRESS, () -> Identity.choose(request, valid.isPresent() ? stored : empty, host,
        host.isRoot() ? files.joinedName() : Optional.empty(), given.stream().findFirst()));
    identity.ifPresent(own -> findings.add(Check.ADDRESS.ok("node " + own.name() + ", address " + own.address()
        + (use == MachineProfile.MachineRole.UNDECIDED ? "" : ", as " + use.name().toLowerCase(Locale.ROOT)))));
    var config = identity.isEmpty() || valid.isEmpty() ? flagged : attempt(Check.CONFIGURATION, () -> {
      var complete = editor.complete(flagged, identity.get(), shared, host.addresses());
      var plan = new Plan(Action.SET_UP, role, identity.get(), stored, complete, files, joined, Optional.empty(),
          Optional.empty());
      for (var problem : new PlanChecks(layout, host, cluster, plan).problems()) {
        findings.add(finding(problem.check(), problem.message()));
      }
      return complete;
    }).orElse(flagged);
    if (findings.stream().noneMatch(finding -> finding.check() == Check.CONFIGURATION)) {
      findings.add(Check.CONFIGURATION.ok(
          stored.text().isEmpty() ? "the settings are valid" : layout.config() + " is valid"));
    }
    var members = joined.isPresent() ? cluster.servers(joined.get())
        : given.isEmpty() ? ownServers(files) : List.<String>of();
    findings.addAll(new MachineChecks(layout, host, systemd)
        .run(new MachineProfile(use, config, shared, files.data(role),
        configured, identity.map(Identity::address), new MachineProfile.Peers(given, members, false))));
    return new Findings(findings);
  }

  /** The errors never contain the token. */
  private static List<String> urls(String target) {
    try {
      return target.contains("@") || !target.contains("://") ? JoinTicket.parse(target).servers()
          : Arrays.stream(target.split(",", -1)).map(url -> JoinTicket.parseServerUrl(url.strip())).toList();
    } catch (IllegalArgumentException malformed) {
      throw new UserError(target.contains("@") ? String.valueOf(malformed.getMessage())
          : "give the cluster as https://SERVER:6443 or TOKEN@https://SERVER:6443", malformed);
    }
  }

  private static MachineConfig validated(Role role, MachineConfig config) {
    role.programs().forEach(config::check);
    return config;
  }

  /** Only root can look into the data directories. A directory also shows a program that was started by hand. */
  private Set<Program> configured(MachineFiles files) throws IOException {
    var programs = EnumSet.noneOf(Program.class);
    boolean root = host.isRoot();
    if (root ? files.isServer() : Files.isDirectory(files.serverData())) {
      programs.add(Program.SERVER);
    }
    if (!root ? Files.isDirectory(files.agentData())
        : Files.exists(files.fingerprint(Program.AGENT)) || !files.nodeKubeconfigs().isEmpty()) {
      programs.add(Program.AGENT);
    }
    return programs;
  }

  private Optional<Cluster.Verified> verify(Request request, MachineConfig config)
      throws IOException, InterruptedException {
    var joined = attempt(Check.TOKEN, () -> cluster.verify(Planner.ticket(request, config)));
    if (joined.isPresent()) {
      attempt(Check.TOKEN, () -> {
        new ExistingSetup(layout, config).checkCluster(joined.get());
        return Check.TOKEN.ok(joined.get().server() + " accepts the token " + joined.get().token().id());
      }).ifPresent(findings::add);
    }
    return joined;
  }

  /** The servers that this node has learned, or else those that it has joined through. */
  private List<String> ownServers(MachineFiles files) throws IOException, InterruptedException {
    return attempt(Check.SERVERS, () -> {
      var kubeconfigs = files.nodeKubeconfigs();
      var urls = new ArrayList<String>();
      if (!kubeconfigs.isEmpty()) {
        urls.addAll(KnownServers.open(files.agentData(), kubeconfigs, List.of()).present());
      }
      for (var kubeconfig : urls.isEmpty() ? kubeconfigs : List.<Path>of()) {
        urls.add(Kubeconfig.read(kubeconfig).server());
      }
      return List.copyOf(urls);
    }).orElse(List.of());
  }

  private <T> Optional<T> attempt(Check check, Step<T> step) throws IOException, InterruptedException {
    try {
      return Optional.of(step.run());
    } catch (UserError failed) {
      var message = String.valueOf(failed.getMessage());
      findings.add(ClusterDiscovery.isUnanswered(failed)
          ? check.error(message, "on a server: keelson status") : finding(check, message));
    } catch (Unreachable | Refusal | IOException failed) {
      findings.add(finding(check, Causes.of(failed)));
    }
    return Optional.empty();
  }

  /** Creates a finding with a general fix, because the message already contains the specific remedy. */
  private Finding finding(Check check, String message) throws IOException {
    if (!host.isRoot() && message.toLowerCase(Locale.ROOT).contains("permission denied")) {
      return check.skipped(message.replace("; run the command as root", ""), MachineChecks.AS_ROOT);
    }
    return check.error(message, switch (check) {
      case ADDRESS -> "add --node-name=NAME or --node-ip=ADDRESS to the check, init or join command";
      case TOKEN -> "on a server: keelson token  # for a server token, add --as=server";
      default -> "correct the flag or file named above; the settings are in " + layout.config();
    });
  }
}
