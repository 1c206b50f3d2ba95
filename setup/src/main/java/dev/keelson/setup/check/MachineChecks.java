package dev.keelson.setup.check;

import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.machine.Systemd;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Runs all checks of a machine. To add one, add its name to {@link Check} and a line to {@link #run}. */
public record MachineChecks(MachineLayout layout, Probe probe, Systemd systemd) {
  public static final String AS_ROOT = "sudo keelson check";

  @FunctionalInterface
  private interface Step {
    List<Finding> run() throws IOException, InterruptedException;
  }

  /** The values of the configuration must have passed {@code MachineConfig.check}. */
  public List<Finding> run(MachineProfile needs) throws InterruptedException {
    var root = layout.root();
    var distribution = Distribution.of(root);
    var kernel = new KernelChecks(root, probe, needs, distribution);
    var programs = new ProgramChecks(root, probe, needs, distribution);
    var storage = new StorageChecks(layout, probe, needs, distribution);
    var servers = new ServerChecks(probe, needs, distribution);
    var findings = new ArrayList<Finding>();
    if (!needs.isWitness()) { // only pods need these
      findings.addAll(attempt(Check.KERNEL, kernel::version));
      findings.addAll(attempt(Check.MODULES, kernel::modules));
      findings.addAll(attempt(Check.CGROUPS, kernel::cgroups));
      findings.addAll(attempt(Check.MEMORY, kernel::memory));
      findings.addAll(attempt(Check.SWAP, kernel::swap));
      findings.addAll(attempt(Check.PROGRAMS, programs::installed));
      findings.addAll(attempt(Check.VERSIONS, programs::versions));
    }
    findings.addAll(attempt(Check.UNITS, () -> units(needs)));
    findings.addAll(attempt(Check.DIRECTORIES, storage::directories));
    findings.addAll(attempt(Check.DIRECTORIES, storage::kubeletPods));
    findings.addAll(attempt(Check.DISK, storage::disks));
    if (!needs.isWitness()) {
      findings.addAll(attempt(Check.REPLICATION, new ReplicationCheck(root, probe, distribution)::check));
    }
    findings.addAll(attempt(Check.PORTS, new PortChecks(root, probe, systemd, needs)::check));
    findings.addAll(attempt(Check.FIREWALL, new Firewall(root, probe, needs)::check));
    findings.addAll(attempt(Check.SERVERS, servers::reachability));
    findings.addAll(attempt(Check.CLOCK, servers::synchronization));
    findings.addAll(attempt(Check.CLOCK, servers::clocks));
    return findings;
  }

  /** Reports a check that throws as skipped, so that it neither hides the others nor stops an installation. */
  private List<Finding> attempt(Check check, Step step) throws InterruptedException {
    try {
      return step.run();
    } catch (IOException | UncheckedIOException | UserError failed) {
      return List.of(check.skipped(Causes.of(failed).replaceAll("\\s+", " "), AS_ROOT));
    }
  }

  private List<Finding> units(MachineProfile needs) throws IOException, InterruptedException {
    if (!systemd.isRunning()) {
      return List.of(Check.UNITS.ok("systemd is not running; init and join print the commands that start Keelson"));
    }
    var findings = new ArrayList<Finding>();
    for (var program : new TreeSet<>(needs.data().keySet())) {
      var unit = program.unit();
      findings.add(systemd.state(unit).installed() ? Check.UNITS.ok(unit + " is installed")
          : Check.UNITS.problem(program == Program.AGENT || needs.hasMember(),
              "the systemd unit " + unit + " is missing or masked",
              "systemctl unmask " + unit + "  # if it is missing, install the .deb or run the archive's install.sh"));
    }
    return findings;
  }
}
