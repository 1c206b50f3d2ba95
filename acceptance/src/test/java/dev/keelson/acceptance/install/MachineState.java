package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Await;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a machine has, as lines of text: processes, mounts, devices, rules, cgroups, kernel settings and files. */
record MachineState(Shell machine, Set<String> lines) {
  /** The kernel takes a moment to free namespaces and their devices. */
  private static final Duration SETTLING_MAX = Duration.ofMinutes(1);

  /**
   * Left out: kernel threads, the processes that look, what systemd and the package manager keep, and the mounts of
   * other tests, which a machine in namespaces inherits.
   */
  private static final String LIST = """
      list() { "${@:2}" | sed "s/^/$1: /"; }
      system='^/(run|var/lib|var/log|tmp|var/tmp)/(systemd|journal|log|udev|user|mount|dpkg|apt|sshd)'
      system+='|^/run/(credentials|netns$)|/(session|user|init|system|ssh)[-.@a-z0-9]*(/|$)'
      others() { grep -vE "$system" || true; }
      processes() { ps -N --ppid 2 -o comm= | grep -vxE 'ps|grep|sed|bash|sshd.*|[(]?(systemd|sd-|udev-).*' || true; }
      mounts() { cut -d' ' -f5 /proc/1/mountinfo | grep -E '^/(dev|etc|run|sys|var)' | grep -v ^/run/netns/ | others; }
      addresses() { ip -brief address | sed -E 's/@if[0-9]+//; s/ +/ /g'; }
      devices() { addresses; ip route; ip -6 route; ip rule; ip neighbour show proxy; ip netns; }
      rules() { nft list ruleset; }
      cgroups() { find /sys/fs/cgroup -mindepth 1 -type d | others | grep -vE '[.](mount|socket)$' || true; }
      settings() { grep -rs . /proc/sys/net/{ipv[46]/conf/{all,default},bridge} || true; }
      files() { find /etc /opt /run /tmp /var/{cache,lib,log,tmp} -xdev 2>/dev/null | others || true; }
      units() { systemctl list-units --plain --no-legend 'keelson*' | cut -d' ' -f1; }
      for kind in processes mounts devices rules cgroups settings files units; do list $kind $kind; done
      """;

  static MachineState of(Shell machine) {
    return new MachineState(machine, machine.succeeds(LIST).lines().collect(Collectors.toUnmodifiableSet()));
  }

  /** Fails with the lines that were added or lost since. */
  void assertUnchanged() {
    assertUnchangedExcept(_ -> false);
  }

  void assertUnchangedExcept(Predicate<String> ofOthers) {
    Await.until(machine.name() + " is as it was", SETTLING_MAX, () -> String.join("\n", differences()), () -> {
      assertEquals(List.of(), differences().stream().filter(ofOthers.negate()).toList());
      return true;
    });
  }

  private List<String> differences() {
    var now = of(machine).lines();
    return Stream.concat(now.stream().filter(line -> !lines.contains(line)).map(line -> "+ " + line),
        lines.stream().filter(line -> !now.contains(line)).map(line -> "- " + line)).sorted().toList();
  }
}
