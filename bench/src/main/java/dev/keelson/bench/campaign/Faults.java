package dev.keelson.bench.campaign;

import static dev.keelson.base.time.SystemTime.CLOCK;
import static dev.keelson.bench.campaign.Action.NO_OP;
import static dev.keelson.bench.campaign.Timeline.sleepUntil;

import dev.keelson.bench.campaign.Timeline.Fault;
import dev.keelson.bench.campaign.plan.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

/** Injects faults and heals them. A failure to inject one aborts the campaign. Thread-safe. */
final class Faults {
  private static final long FLAP_DOWN = 4_000;
  private static final long FLAP_PERIOD = 12_000;
  private static final Duration REPAIR_TIMEOUT = Duration.ofMinutes(3);

  private static final String CONTAINERD = "/run/keelson/containerd/containerd.pid";
  /** The second file takes what the file system did not allocate in one piece. */
  private static final String FILL = """
      fallocate -l $(df -B1 --output=avail /var/tmp | tail -n 1) /var/tmp/ballast || true
      cat /dev/zero >/var/tmp/ballast-rest || true
      (($(df -BM --output=avail /var/tmp | tr -dc 0-9) < 32))""";
  /** Counts finished repairs. Until the repaired server votes again, the cluster cannot spare another one. */
  private static final String PROMOTIONS = "grep -ac 'Promoted to a voting' /mnt/records/$HOSTNAME.journal || true";
  private static final String DAMAGE = """
      systemctl stop --no-block keelson-server
      systemctl kill --signal=KILL keelson-server || true
      systemctl stop keelson-server
      file=$(find /var/lib/keelson/member/store -name CURRENT -print -quit)
      echo damaged | dd of="${file:?}" conv=fsync status=none
      systemctl start keelson-server""";

  private final Machines machines;
  private final Timeline timeline;
  private final AtomicInteger tables = new AtomicInteger();
  /** One lock per machine, because a boot, shutdown or repair can last into the machine's next fault. */
  private final List<ReentrantLock> machineLocks = Machines.ALL.stream().map(_ -> new ReentrantLock(true)).toList();

  Faults(Machines machines, Timeline timeline) {
    this.machines = machines;
    this.timeline = timeline;
  }

  void play(Fault fault, int seconds) throws IOException, InterruptedException {
    if (fault.kind().scope == Kind.Scope.NETWORK) {
      playOnNetwork(fault, CLOCK.millis() + seconds * 1000L);
      return;
    }
    var lock = machineLocks.get(fault.machine() - 1);
    lock.lockInterruptibly();
    try {
      playOnMachine(fault, CLOCK.millis() + seconds * 1000L);
    } finally {
      lock.unlock();
    }
  }

  private void playOnNetwork(Fault fault, long end) throws IOException, InterruptedException {
    if (fault.kind() != Kind.FLAP) {
      filter(fault, end, NO_OP, NO_OP);
      return;
    }
    for (long down = CLOCK.millis(); down < end; down += FLAP_PERIOD) {
      sleepUntil(down);
      filter(fault, Math.min(end, down + FLAP_DOWN), NO_OP, NO_OP);
    }
  }

  private void playOnMachine(Fault fault, long end) throws IOException, InterruptedException {
    int machine = fault.machine();
    Action wait = () -> sleepUntil(end);
    switch (fault.kind()) {
      case POWER -> powerOff(fault, end);
      case SHUTDOWN -> shutDown(fault, NO_OP, end);
      case HALT -> shutDown(fault, wait, end);
      case PAUSE -> filter(fault, end, control("freeze", machine, "processes"), control("thaw", machine, "processes"));
      case HANG -> timeline.record(fault, control("freeze", machine, "processes"), wait,
          control("thaw", machine, "processes"));
      case DISK_FREEZE -> timeline.record(fault, control("freeze", machine, "disk"), wait,
          control("thaw", machine, "disk"));
      case DISK_FULL -> timeline.record(fault, on(machine, FILL), wait,
          on(machine, "rm -f /var/tmp/ballast{,-rest}; sync --file-system /var/tmp"));
      case DISK_DAMAGE -> damage(fault, wait);
      case RUNTIME_FREEZE -> freezeRuntime(fault, wait);
      case LINK -> timeline.record(fault, on(machine, "ip link set eth0 down"), wait,
          on(machine, "ip link set eth0 up; ip route replace default via 10.0.0.254"));
      case FIREWALL -> timeline.record(fault, on(machine, "nft flush ruleset"), NO_OP, NO_OP);
      default -> throw new IllegalArgumentException(fault.name() + " is not a fault of a machine");
    }
  }

  /** Takes the link down first, because killing the processes takes a while. */
  private void powerOff(Fault fault, long end) throws IOException, InterruptedException {
    timeline.record(fault, control("run", "hub", "ip", "link", "set", "m" + fault.machine(), "down"), () -> {
      machines.control("cut", fault.machine());
      sleepUntil(end);
    }, control("up", fault.machine()));
  }

  private void shutDown(Fault fault, Action linger, long end) throws IOException, InterruptedException {
    var stop = "systemctl start --job-mode=replace-irreversibly stopped.target";
    timeline.record(fault, on(fault.machine(), stop + " --no-block"), () -> {
      machines.runOn(fault.machine(), stop + "; sync --file-system /var/lib");
      linger.run();
    }, NO_OP);
    powerOff(fault.as(Kind.POWER), end);
  }

  private void damage(Fault fault, Action wait) throws IOException, InterruptedException {
    int before = Integer.parseInt(machines.runOn(fault.machine(), PROMOTIONS).strip());
    timeline.record(fault, on(fault.machine(), DAMAGE), () -> {
      wait.run();
      // If the server never repairs itself, the cluster does not recover, and the judge reports that.
      var _ = machines.tryRunOn(fault.machine(), REPAIR_TIMEOUT,
          "until (($(%s) > %d)); do sleep 0.5; done".formatted(PROMOTIONS, before));
    }, NO_OP);
  }

  /** After a boot, it takes the agent a while to start containerd. The agent may also replace a frozen containerd. */
  private void freezeRuntime(Fault fault, Action wait) throws IOException, InterruptedException {
    var pid = machines.runOn(fault.machine(), "until [[ -s %s ]]; do sleep 0.2; done; cat %1$s".formatted(CONTAINERD))
        .strip();
    timeline.record(fault, on(fault.machine(), "kill -STOP " + pid), wait,
        on(fault.machine(), "[[ ! -d /proc/%s ]] || kill -CONT %1$s".formatted(pid)));
  }

  private void filter(Fault fault, long end, Action after, Action beforeEnd) throws IOException, InterruptedException {
    var name = "fault" + tables.incrementAndGet();
    timeline.record(fault, () -> {
      machines.control("run", "hub", "nft", Filters.table(name, fault));
      after.run();
    }, () -> sleepUntil(end), () -> {
      beforeEnd.run();
      machines.control("run", "hub", "nft", "delete table bridge " + name);
    });
  }

  private Action on(int machine, String commands) {
    return () -> machines.runOn(machine, commands);
  }

  private Action control(Object... words) {
    return () -> machines.control(words);
  }
}
