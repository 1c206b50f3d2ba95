package dev.keelson.orchestrator.operations.join;

import dev.keelson.api.etcd.RunningMember;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.local.DamagedMember;
import dev.keelson.api.etcd.member.DataDirectory;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.operations.join.RepairFiles.Phase;
import dev.keelson.orchestrator.operations.join.RepairFiles.Replacement;
import dev.keelson.orchestrator.storage.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces this server's member with a new one if its store or log is damaged. The data stays in place until the
 * cluster has added the new member and that is recorded on disk. A server that is killed before then asks again; one
 * that is killed later finishes from the record. The rest proceeds like a {@link ServerJoin}.
 *
 * <p>The starting thread runs it, except for {@link #recordFailure}.
 */
public final class ServerRepair {
  private static final Logger LOG = LoggerFactory.getLogger(ServerRepair.class);

  /** How long to wait for permission. Afterwards the server exits, and its next start tries the data again. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  /** Enough for an election. A member that may still start does not wait longer: the majority may need its vote. */
  private static final Duration TIMEOUT_BEFORE_START = Duration.ofSeconds(10);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private final Settings settings;
  private final Path dataDirectory;
  private final DamagedMember damaged;
  private final RepairFiles files;
  private final RepairRequests requests;
  private final InstantSource clock;

  /** The last failure of the current member. */
  private volatile Optional<Throwable> lastFailure = Optional.empty();

  @FunctionalInterface
  public interface MemberStart {
    RunningMember run() throws IOException, DirectoryException;
  }

  /** If not {@code enabled}, the instance only finishes a repair that the cluster has already granted. */
  public ServerRepair(Settings settings, boolean enabled, InstantSource clock) {
    this.settings = settings;
    this.dataDirectory = settings.member().dataDirectory();
    this.damaged = new DamagedMember(dataDirectory, settings.member().logDirectory());
    this.files = new RepairFiles(dataDirectory.resolve("member"));
    this.requests = new RepairRequests(settings, enabled, damaged, files);
    this.clock = clock;
  }

  /**
   * Starts the member, or its successor.
   *
   * @throws UserError if it is too damaged to start and cannot be replaced
   */
  public RunningMember start(MemberStart start) throws IOException, DirectoryException, InterruptedException {
    var granted = files.replacement().filter(replacement -> replacement.phase() == Phase.GRANTED);
    if (granted.isPresent() && granted.get().clusterId() == damaged.identity().clusterId()) {
      try (var locked = DataDirectory.open(dataDirectory)) {
        setAside(locked, granted.get());
      }
    } else if (files.damage().isPresent()) {
      var response = replace(TIMEOUT_BEFORE_START);
      if (!response.allows()) {
        refuseWrongKeys(response);
        LOG.warn("Trying the damaged data again, because this server cannot repair itself: {}", response.reason());
      }
    }
    try {
      return start.run();
    } catch (IOException | RuntimeException failed) {
      recordFailure(failed);
      if (!DamagedMember.isDamage(failed) || !replaceIfDamaged(Causes.of(failed))) {
        throw failed;
      }
      return start.run();
    }
  }

  /** Refuses to start if the store has wrong keys: unlike unreadable files, they would be served to clients. */
  private void refuseWrongKeys(RepairResponse refusal) throws IOException {
    var damage = files.damage().orElseThrow();
    if (DamagedMember.hasWrongKeys(damage) && requests.enabled() && !settings.cluster().forced()) {
      throw new UserError(cannotRepair(damage, refusal)
          + ". To start with these keys, for example because a majority needs this server, set --auto-repair=false");
    }
  }

  /** Remembers a failure of the member if it is damage. Thread-safe. */
  public void recordFailure(Throwable failure) {
    lastFailure = Optional.of(failure);
    try {
      if (DamagedMember.isDamage(failure)) {
        files.setDamage(Causes.of(failure));
      }
    } catch (IOException unwritable) {
      LOG.warn("This server cannot repair itself, because it failed to record the damage: {}", Causes.of(unwritable));
    }
  }

  /**
   * Replaces the stopped member; returns false if it has no known damage.
   *
   * @param failure why it has stopped
   * @throws UserError with that failure, and the reason why the member cannot be replaced
   */
  public boolean replaceIfDamaged(String failure) throws IOException, DirectoryException, InterruptedException {
    if (files.damage().isEmpty()) {
      return false;
    }
    var response = replace(TIMEOUT);
    if (!response.allows()) {
      throw new UserError(cannotRepair(failure, response));
    }
    return true;
  }

  private static String cannotRepair(String failure, RepairResponse refusal) {
    return failure + ". This server cannot repair itself: " + refusal.reason();
  }

  private RepairResponse replace(Duration timeout) throws IOException, DirectoryException, InterruptedException {
    try (var locked = DataDirectory.open(dataDirectory)) {
      var cause = files.damage().orElseThrow();
      LOG.warn("This server's data is damaged: {}", cause);
      var response = request(timeout);
      if (response.allows()) {
        var replacement = new Replacement(
            Phase.GRANTED, damaged.identity().clusterId(), response, damaged.nextCopyName(clock.instant()), cause);
        files.setReplacement(replacement);
        setAside(locked, replacement);
      }
      return response;
    }
  }

  private RepairResponse request(Duration timeout) throws IOException, DirectoryException, InterruptedException {
    var end = clock.instant().plus(timeout);
    var identity = damaged.identity();
    var initialPeers = damaged.initialPeers();
    var reported = "";
    for (var attempts = Wait.forever().every(RETRY_DELAY).start(); ; attempts.awaitNext()) {
      var response = requests.send(RepairAdmission.REPLACE, identity, initialPeers);
      if (response.verdict() != RepairResponse.Verdict.LATER || clock.instant().isAfter(end)) {
        return response;
      }
      if (!response.reason().equals(reported)) {
        reported = response.reason();
        LOG.warn("Waiting to repair this server: {}", reported);
      }
    }
  }

  private void setAside(DataDirectory locked, Replacement replacement) throws IOException, DirectoryException {
    var grant = replacement.grant();
    var tlsNames = JoinedState.read(dataDirectory).map(JoinedState::tlsNames).orElse(List.of());
    new JoinedState(settings.member().name(), settings.cluster().peerUrls(), tlsNames, false).write(dataDirectory);
    damaged.replace(locked, replacement.copy(), grant.successor(), grant.members());
    files.clearDamage();
    lastFailure = Optional.empty();
    files.setReplacement(replacement.withPhase(Phase.SET_ASIDE));
    LOG.warn("Moved the damaged data to {}; joining again as learner {}", files.directory().resolve(replacement.copy()),
        Long.toHexString(grant.successor()));
  }

  /** Whether the member's directory has data that a repair has set aside, and so must not be discarded. */
  public boolean keepsCopies() throws IOException {
    return !damaged.copies().isEmpty();
  }

  /**
   * Watches a member that has found a leader, until the result is closed.
   *
   * @param exit takes the reason when the server should restart to be repaired
   */
  public AutoCloseable watch(RunningMember member, Consumer<String> exit) throws IOException {
    files.clearDamage(); // the operator may have put the files back; otherwise it is found again
    lastFailure.ifPresent(this::recordFailure); // the member may have failed just now
    return new DamageWatch(member, requests, exit).start();
  }

  /**
   * Serves other servers' repair requests, and records an event for its own repair. Call it on a voting member.
   *
   * @param events takes the reason and the message of a warning
   */
  public void serve(RunningMember member, ObjectStore store, BiConsumer<String, String> events) throws IOException {
    new RepairAdmission(member, store, settings.features().learnersMax(), events, clock).serve();
    var done = files.replacement().filter(replacement -> replacement.phase() == Phase.SET_ASIDE);
    if (done.isPresent()) {
      events.accept("StoreRepaired", "Server " + settings.member().name() + " has joined again as member "
          + Long.toHexString(done.get().grant().successor()) + ", and keeps its damaged data in "
          + files.directory().resolve(done.get().copy()) + ": " + done.get().cause());
      files.setReplacement(done.get().withPhase(Phase.ANNOUNCED));
    }
  }
}
