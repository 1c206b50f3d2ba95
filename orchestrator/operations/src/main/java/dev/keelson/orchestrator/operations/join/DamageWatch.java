package dev.keelson.orchestrator.operations.join;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.api.etcd.RunningMember;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.base.Causes;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares a running member for a repair: saves the peers' URLs outside the store, and detects damage that only makes
 * reads fail. Such a member still votes, so it exits only if the cluster would allow its replacement.
 *
 * <p>After the first check, the worker "damage-watch" writes all fields. Reports read {@code obstacle} on any thread.
 */
final class DamageWatch {
  private static final Logger LOG = LoggerFactory.getLogger(DamageWatch.class);
  private static final Duration PERIOD = Duration.ofSeconds(5);

  private final RunningMember member;
  private final RepairRequests requests;
  private final RepairFiles files;
  private final Consumer<String> exit;
  private Optional<List<String>> savedPeers = Optional.empty();
  private volatile String obstacle = "";

  DamageWatch(RunningMember member, RepairRequests requests, Consumer<String> exit) {
    this.member = member;
    this.requests = requests;
    this.files = requests.files();
    this.exit = exit;
  }

  /** The result must be closed before the member. */
  AutoCloseable start() {
    member.reports().extend(this::report);
    check();
    var worker = Workers.SYSTEM.named("damage-watch").firstAfter(PERIOD).repeat(PERIOD, this::check);
    return () -> {
      worker.cancel();
      var _ = saveDamage(); // it may be the reason why the server exits
    };
  }

  private void check() {
    try {
      var damage = saveDamage();
      if (damage.isEmpty()) {
        savePeers();
        return;
      }
      var response = requests.send(RepairAdmission.CHECK);
      if (response.allows()) {
        exit.accept("the store is damaged (" + damage.get() + "): start this server again, and it repairs itself");
      } else {
        setObstacle(response.reason());
      }
    } catch (IOException | DirectoryException | RuntimeException failed) {
      setObstacle(Causes.of(failed));
    }
  }

  private Optional<String> saveDamage() throws IOException {
    var damage = member.reports().damage();
    if (damage.isPresent()) {
      files.setDamage(damage.get());
    }
    return damage;
  }

  private void savePeers() throws IOException {
    var peers = member.members().listLocally().join().stream().filter(other -> other.id() != member.members().selfId())
        .flatMap(other -> other.peerUrls().stream()).toList();
    if (!savedPeers.equals(Optional.of(peers))) {
      files.setPeers(peers);
      savedPeers = Optional.of(peers);
    }
  }

  private void setObstacle(String reason) {
    if (!reason.equals(obstacle) && !Thread.currentThread().isInterrupted()) {
      LOG.warn("This server cannot repair damage to its store now: {}", reason);
    }
    obstacle = reason;
  }

  private void report(ObjectNode report) {
    var repair = report.putObject("repair").put("obstacle", obstacle);
    try {
      var copies = repair.putArray("copies");
      requests.damaged().copies().forEach(copy -> copies.add(copy.toAbsolutePath().toString()));
      files.replacement().ifPresent(latest -> repair.put("cause", latest.cause()));
    } catch (IOException unreadable) {
      repair.put("obstacle", Causes.of(unreadable));
    }
  }
}
