package dev.keelson.orchestrator.operations.upgrade;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.files.SharedFile;
import dev.keelson.orchestrator.operations.shared.Records;
import dev.keelson.orchestrator.operations.status.MemberHealth;
import dev.keelson.orchestrator.operations.status.ServerView;
import dev.keelson.orchestrator.operations.upgrade.Machine.Role;
import dev.keelson.orchestrator.operations.upgrade.Observation.Presence;
import dev.keelson.orchestrator.upgrade.MachineReport;
import dev.keelson.orchestrator.upgrade.PackageKind;
import dev.keelson.orchestrator.upgrade.SignedChecksums;
import dev.keelson.orchestrator.upgrade.UpgradeOrder;
import dev.keelson.orchestrator.value.RecordJson;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Machines that take one turn for each stage of an order. Names begin with s (server), w (witness) or n (node). */
final class ModelCluster {
  final Set<String> off = new HashSet<>();
  final Set<String> earlier = new HashSet<>();
  final Set<String> removed = new HashSet<>();
  final Set<String> repaired = new HashSet<>();
  final Set<String> switchedOff = new HashSet<>();
  final Map<String, MachineReport.State> failsAfter = new HashMap<>();
  final Map<String, MachineReport> facts = new LinkedHashMap<>();
  final List<String> installations = new ArrayList<>();
  int format = 3;
  int newestFormat = 3;
  Optional<Upgrade> last = Optional.empty();

  ModelCluster(String... names) {
    for (var name : names) {
      set(name, "2", "1", "", MachineReport.State.NONE);
    }
  }

  static OfferedPackage deb(String version, String arch, long size) {
    return new OfferedPackage(arch + ".deb", version, arch, PackageKind.DEB,
        new SharedFile((arch.equals("amd64") ? "a" : "b").repeat(64), size), SignedChecksums.NONE);
  }

  void set(String name, String version, String previous, String order, MachineReport.State state) {
    facts.put(name,
        new MachineReport(name, new MachineReport.Installed(version, name.endsWith("arm") ? "arm64" : "amd64",
        PackageKind.DEB, "/usr", 1 << 20, previous), "", false, order, state, "it\nbroke"));
  }

  /** A rollback if there is no package. */
  Upgrade start(OfferedPackage... packages) {
    last = Optional.of(new UpgradePlanner(members(), facts.keySet().stream().map(this::observe).toList(), last).plan(
        new UpgradeRequest(last.map(Upgrade::id).orElse("") + "x", List.of(packages), packages.length == 0, false)));
    return last.get();
  }

  Upgrade settle() {
    for (int i = 0; i < 100 && last.orElseThrow().inProgress(); i++) {
      turn(NextStep.RECONNECT_TIMEOUT);
    }
    return last.orElseThrow();
  }

  Upgrade turn(Duration unchanged) {
    var plan = NextStep.afterRepairs(last.orElseThrow(), new Quorum(members()));
    var due = NextStep.toPoll(plan).stream().map(Step::machine).toList();
    due.stream().filter(machine -> !off.contains(machine.name()))
        .forEach(machine -> plan.orderFor(machine::equals).ifPresent(order -> follow(machine.name(), order)));
    assertTrue(facts.values().stream().filter(each -> each.state() == MachineReport.State.INSTALLING).count() <= 1);
    var next = NextStep.advance(plan, due.stream().map(machine -> observe(machine.name())).toList(),
        new Quorum(members()), unchanged);
    last = Records.decode(Records.encode(next), Upgrade.class);
    assertEquals(Optional.of(next), last);
    return next;
  }

  private void follow(String name, UpgradeOrder order) {
    var now = requireNonNull(facts.get(name));
    assertEquals(order.rollback() ? "" : deb("", now.arch(), 1).file().sha256(), order.sha256());
    var state = now.orderId().equals(order.id()) ? now.state() : MachineReport.State.NONE;
    var next = state == failsAfter.get(name) ? MachineReport.State.FAILED : switch (state) {
      case NONE -> MachineReport.State.STAGING;
      case STAGING, STAGED -> order.install() ? MachineReport.State.INSTALLING : MachineReport.State.STAGED;
      case INSTALLING -> MachineReport.State.DONE;
      case DONE, FAILED -> state;
    };
    if (next == MachineReport.State.DONE) {
      installations.add(name);
      set(name, order.version(), order.rollback() ? "" : now.version(), order.id(), next);
    } else {
      set(name, now.version(), now.previousVersion(), order.id(), next);
    }
  }

  private Observation observe(String name) {
    var machine = name.startsWith("n") ? Machine.node(name)
        : new Machine(name, name.startsWith("w") ? Role.WITNESS : Role.SERVER, id(name));
    if (earlier.contains(name) || removed.contains(name)) {
      return Observation.withoutFacts(machine, earlier.contains(name) ? Presence.EARLIER : Presence.REMOVED, "0.1.0");
    }
    var now = requireNonNull(facts.get(name));
    return off.contains(name) ? Observation.off(machine, "2", "unreachable") : Observation.of(machine,
        new MachineReport(name, now.installed(), "", switchedOff.contains(name), now.orderId(), now.state(),
            now.message()));
  }

  private String id(String name) {
    return repaired.contains(name) ? name + "-again" : name;
  }

  private List<MemberHealth> members() {
    var status = RecordJson.write(Map.of("quorum", true));
    facts.keySet().stream().filter(name -> !name.startsWith("n")).forEach(name -> {
      var entry = status.withArrayProperty("members").addObject().put("id", id(name)).put("name", name)
          .put("witness", name.startsWith("w"));
      if (!off.contains(name)) {
        entry.putObject("report").put("version", "2").put("format", format).put("newestFormat", newestFormat);
      }
    });
    return MemberHealth.of(new ServerView("", status), Instant.EPOCH);
  }
}
