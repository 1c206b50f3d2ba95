package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import java.time.Duration;

/** A move between m2 and m3, during which one process gets SIGKILL. systemd starts it again. */
record KilledMove(Step step, Victim victim) {
  /** The phases of a transfer, and the moment at which the source has renamed its data for the last pass. */
  enum Step { COPYING, STOPPING, SEALED, COMMITTED, RELEASING }

  enum Victim { SERVER, SOURCE, TARGET }

  /** Returns when the move is complete or undone, and only one copy is left. */
  void play(Site site, VolumeCluster cluster, String claim) {
    int source = cluster.nodeOf(claim);
    int target = source == 2 ? 3 : 2;
    var volume = cluster.volume(claim);
    var transfer = "kubectl get pv " + volume
        + " -o jsonpath='{.metadata.annotations.keelson\\.dev/transfer}{\"\\n\"}'";
    var machine = site.machine(switch (victim) {
      case SERVER -> 1;
      case SOURCE -> source;
      case TARGET -> target;
    });
    machine.succeeds("rm -f /mnt/{armed,sealed,killed}");
    site.share("kill.sh", killer(transfer));
    site.share("seal.sh", "until compgen -G '%s/.held/%s.*'; do sleep 0.02; done; touch /mnt/sealed"
        .formatted(VolumeCluster.VOLUMES, volume));
    try {
      site.machine(source).succeeds("systemd-run --collect --unit=trigger-seal bash -e /mnt/seal.sh");
      // In a container with cgroup v1, systemd does not learn that the watch has exited, and waits for its timeout.
      machine.succeeds("systemd-run --collect --unit=trigger-kill -p TimeoutStopSec=1 -E HOME=/root -E PATH=$PATH"
          + " bash -e /mnt/kill.sh");
      machine.until("", "test -e /mnt/armed");
      var moved = cluster.server().run("keelson volumes move " + claim + " m" + target);
      Await.until("the kill", Duration.ofSeconds(30), moved::toString,
          () -> machine.run("test -e /mnt/killed").exit() == 0);
      cluster.server().until("", transfer + " | grep -E '\"(DONE|FAILED)\"' >&2");
      boolean done = cluster.server().succeeds(transfer).contains("\"DONE\"");
      assertTrue(done || (moved.exit() != 0 && step.compareTo(Step.COMMITTED) < 0), moved::toString);
      assertEquals(done ? target : source, cluster.nodeOf(claim));
      cluster.awaitOnlyCopy(claim, done ? target : source);
    } finally {
      VolumeCluster.MACHINES.forEach(number -> site.machine(number).succeeds("systemctl stop 'trigger-*'"));
    }
  }

  /** A watch sees even the shortest phase. Its first line is the state before the move. */
  private String killer(String transfer) {
    var trigger = step == Step.SEALED ? "touch /mnt/armed; until [ -e /mnt/sealed ]; do sleep 0.01; done" : """
        exec < <(%s --watch)
        read -r; touch /mnt/armed
        until [[ $REPLY == *'"%s"'* ]]; do read -r; done""".formatted(transfer, step);
    return """
        pid=$(systemctl show --value -p MainPID keelson-%s); ((pid > 1))
        %s
        kill -9 $pid; touch /mnt/killed
        """.formatted(victim == Victim.SERVER ? "server" : "agent", trigger);
  }
}
