package dev.keelson.orchestrator.program;

import dev.keelson.api.etcd.RunningMember;
import dev.keelson.api.etcd.cluster.ClusterFormat;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.base.HostName;
import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Wait;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.join.JoinTicket;
import dev.keelson.orchestrator.client.join.Protection;
import dev.keelson.orchestrator.operations.encryption.ServerEncryption;
import dev.keelson.orchestrator.operations.join.JoinRoutes;
import dev.keelson.orchestrator.operations.join.ServerJoin;
import dev.keelson.orchestrator.operations.join.ServerRepair;
import dev.keelson.orchestrator.operations.join.StoredLockOuts;
import dev.keelson.orchestrator.operations.join.TokenRegistration;
import dev.keelson.orchestrator.operations.restore.RestoredCluster;
import dev.keelson.orchestrator.operations.shared.AccessFiles;
import dev.keelson.orchestrator.operations.shared.KeyCheck;
import dev.keelson.orchestrator.operations.shared.KeyHandover;
import dev.keelson.orchestrator.operations.shared.SharedSettings;
import dev.keelson.orchestrator.operations.shared.Witnesses;
import dev.keelson.orchestrator.operations.status.DiskShortage;
import dev.keelson.orchestrator.operations.status.ServerEvents;
import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.PkiDirectory;
import dev.keelson.orchestrator.server.ApiServer;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.local.LocalStore;
import dev.keelson.orchestrator.storage.local.StoreMembers;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts {@code keelson server} in this order: joins, prepares the keys, starts the member, checks it against the
 * cluster and, once the API is served, promotes it. A learner is promoted last, so that a server that cannot start
 * never costs the cluster its quorum. The main thread runs it.
 */
final class ServerStart {
  private static final Logger LOG = LoggerFactory.getLogger(ServerStart.class);

  private static final Duration RETRY_DELAY = Duration.ofMillis(100);
  private static final Duration HINT_PERIOD = Duration.ofSeconds(30);

  private final Options options;
  private final Settings settings;
  private final Path certDir;
  private final PeerKeys peerKeys;
  private final ServerJoin join;
  private final ServerRepair repair;
  private final KeyCheck keyCheck;
  private final AtomicBoolean awaitsPromotion = new AtomicBoolean();

  /** The flags of the command, other than the member's. */
  record Options(ApiFlags api, SharedSettings shared, ProtectionFlags protections, Optional<JoinTicket> ticket,
      boolean insecureClientUrls, boolean replacesKeys, boolean replacesSettings, boolean autoRepair) {}

  /**
   * A member with a leader.
   *
   * @param store the raw store, without decryption
   * @param ended completes when the member cannot go on
   */
  record Started(RunningMember member, ObjectStore store, KeyHandover handover, ServerEncryption encryption,
      CompletableFuture<ExitReason> ended) {}

  @FunctionalInterface
  private interface Step {
    void run() throws IOException;
  }

  ServerStart(Options options, Settings settings, Path certDir) {
    this.options = options;
    this.settings = settings;
    this.certDir = certDir;
    this.peerKeys = PeerKeys.in(certDir);
    this.join = new ServerJoin(options.ticket(), settings, certDir, SystemTime.CLOCK);
    this.repair = new ServerRepair(settings, options.autoRepair(), SystemTime.CLOCK);
    this.keyCheck = new KeyCheck(certDir, options.api().keys(), settings.member().dataDirectory().resolve("member"),
        peerKeys.areUsedBy(settings), options.replacesKeys());
  }

  /** Returns when the member has a leader, and this server's keys are the cluster's. */
  private Started openMember(Closer closer) throws IOException, DirectoryException, InterruptedException {
    settings.notices().forEach(LOG::warn);
    new StoreExposure(settings).warnings(options.insecureClientUrls()).forEach(LOG::warn);
    FileRepair.run(settings.member().dataDirectory(), certDir);
    TokenRegistration.checkFiles(certDir);
    var started = startMember(closer);
    retry(started, "compare this server's keys with the cluster's", () -> checkKeys(started));
    keyCheck.remember();
    return started;
  }

  /** Returns when the member is a voting witness. It reads no objects, so it needs no settings and no decryption. */
  Started openWitness(Closer closer) throws IOException, DirectoryException, InterruptedException {
    var started = openMember(closer);
    var members = new StoreMembers(started.member().members());
    members.local().avoidLeadership();
    if (join.awaitsPromotion()) {
      retry(started, "register as the witness",
          () -> new Witnesses(started.store()).register(members.local().selfId(), members::list));
      retry(started, "become a voting member", members::promoteSelf);
      join.recordPromotion();
    }
    requireRole(started, true);
    retry(started, "read the cluster's settings", () -> options.shared().inherit(started.store(), Protection.FLAG));
    followKeys(started);
    return started;
  }

  /** Returns when the member has a leader, and this server's keys and flags are the cluster's. */
  Started openStore(Closer closer) throws IOException, DirectoryException, InterruptedException {
    var started = openMember(closer);
    requireRole(started, false);
    retry(started, "set up encryption", () -> started.encryption().open(options.replacesKeys()));
    retry(started, "read the cluster's settings",
        () -> options.shared().inherit(started.store(), options.replacesSettings()));
    retry(started, "read the list of removed machines", () -> lockOuts(started).load());
    if (options.api().tlsCertFile == null) {
      options.api().names.inherit(join.inheritedTlsNames());
    }
    awaitsPromotion.set(join.awaitsPromotion());
    return started;
  }

  private Started startMember(Closer closer) throws IOException, DirectoryException, InterruptedException {
    while (true) {
      join.joinIfNew(keyCheck.usesPeerKeys(), options.shared().given());
      keyCheck.verifyBeforeStart();
      // Create the keys before there is a quorum, so that the operator can copy them to the servers that will form it.
      new PkiDirectory(certDir, new Issuer(SystemTime.CLOCK, new SecureRandom()), SystemTime.CLOCK)
          .ensureShared(options.api().keys());
      // Also before there is a leader: the peers reject a certificate that was issued with a wrong clock.
      var renewal = new KeyRenewal(SystemTime.CLOCK, () -> peerKeys.ensure(settings));
      peerKeys.ensure(settings);
      closer.add(renewal.start(Workers.SYSTEM));
      var ended = new CompletableFuture<ExitReason>();
      var member = closer.add(repair.start(() -> RunningMember.start(
          settings.forServer(options.autoRepair()),
          StoreExposure.reservation(options.insecureClientUrls(), options.protections()),
          (what, cause) -> {
            repair.recordFailure(cause);
            ended.complete(ExitReason.of(what, cause, settings.member().dataDirectory()));
          })));
      // A member that stops before it is ready reports why, unless the process is exiting anyway.
      awaitLeader(CompletableFuture.anyOf(member.ready().exceptionallyCompose(_ -> ended.thenAccept(_ -> {})), ended));
      if (!ended.isDone()) {
        closer.add(repair.watch(member, sentence -> ended.complete(new ExitReason(sentence, false))));
        var store = new LocalStore(member.kv(), SystemTime.CLOCK, () -> !awaitsPromotion.get());
        var encryption = closer.add(new ServerEncryption(options.api().encryption, certDir, store,
            () -> LocalStore.await(member.format().require(ClusterFormat.THIRD)), SystemTime.CLOCK));
        return new Started(
            member, store, KeyHandover.of(store, certDir, new StoreMembers(member.members())), encryption, ended);
      }
      member.close();
      boolean joinsAgain = repair.replaceIfDamaged(ended.join().sentence())
          || (ended.join().removed() && !repair.keepsCopies() && join.startOver());
      if (!joinsAgain) {
        throw new UserError(ended.join().sentence());
      }
    }
  }

  /** Waits for a leader. A joining server logs a hint, because a blocked peer port shows only now, after the join. */
  private void awaitLeader(CompletableFuture<?> outcome) throws IOException {
    boolean isJoining = join.awaitsPromotion();
    while (isJoining && !outcome.isDone()) {
      outcome.copy().completeOnTimeout(null, HINT_PERIOD.toSeconds(), TimeUnit.SECONDS).join();
      if (!outcome.isDone()) {
        LOG.warn("This server has not caught up with the cluster yet; unless the store is large, check that the servers"
            + " reach each other at their peer URLs, such as {}", String.join(",", settings.cluster().peerUrls()));
      }
    }
    outcome.join();
  }

  /** Tolerates a full store: its server has to start, so that objects can be deleted. */
  private void checkKeys(Started started) throws IOException {
    try {
      if (options.replacesKeys()) {
        started.handover().discardForeign();
      }
      started.handover().catchUp();
      keyCheck.verifyAgainstStore(started.store());
    } catch (Refusal refused) {
      if (!refused.isStoreFull()) {
        throw refused;
      }
      LOG.warn("Failed to record the fingerprints of this server's keys: {}", refused.text());
    }
  }

  /** Promotes a server that has joined, and lets others join through this one. */
  void finish(Started started, ApiServer server, ClusterKeys keys, Closer closer)
      throws IOException, InterruptedException {
    var members = new StoreMembers(started.member().members());
    var events = closer.add(ServerEvents.start(server, settings.member().name(), SystemTime.CLOCK));
    DiskShortage.watch(server, members.local(), settings.member().name(), events);
    if (awaitsPromotion.get()) {
      retry(started, "become a voting member", members::promoteSelf);
      join.recordPromotion();
      awaitsPromotion.set(false);
    }
    var api = options.api();
    var host = new JoinRoutes.Host(api.advertisedUrl(), keyCheck, keys, options.shared(), api.names.given(),
        settings.features().learnersMax(), options.protections().has(Protection.NODE_NAMES));
    closer.add(new AccessFiles(started.store(), settings.member().name(), options.shared().accessFiles(),
        () -> new Witnesses(started.store()).servers(members.list()).stream().map(member -> member.name()).toList())
        .start());
    closer.add(new JoinRoutes(host, started.store(), members, SystemTime.CLOCK).addTo(server, started.handover()));
    closer.add(lockOuts(started).start(server.routes()));
    repair.serve(started.member(), started.store(),
        (reason, message) -> events.record(settings.member().name(), EventType.WARNING, reason, message));
    closer.add(new RestoredCluster(settings.member().dataDirectory()).announce(server));
    followKeys(started);
    started.encryption().serve(server.routes(), started.handover());
    started.member().reports().extend(started.encryption()::report);
    closer.add(started.handover().start());
    labelOwnNode(server, closer);
    var nat = new NatDetector(server.client(User.SERVER), server::tunnelSources, NatDetector::accepts);
    closer.add(nat.start());
    server.onTunnel(nat::tunnelOpened);
  }

  private StoredLockOuts lockOuts(Started started) {
    return new StoredLockOuts(started.store(), certDir, options.api().lockOuts,
        options.protections().has(Protection.LOCK_OUT), SystemTime.CLOCK);
  }

  private void followKeys(Started started) {
    started.handover().onChange(() -> {
      peerKeys.ensure(settings);
      keyCheck.remember();
      keyCheck.verifyAgainstStore(started.store());
    });
  }

  private static void requireRole(Started started, boolean witness) throws IOException, InterruptedException {
    retry(started, "read this member's role",
        () -> new Witnesses(started.store()).requireRole(started.member().members().selfId(), witness));
  }

  /** Behind NAT, the Node has the address at which the member listens, and not the advertised one. */
  private void labelOwnNode(ApiServer server, Closer closer) throws IOException {
    var addresses = Stream.concat(Stream.of(options.api().advertised()),
        settings.member().peerPlaces().stream().map(listener -> listener.address().getHostString())).toList();
    Stream.of(settings.member().name(), HostName.read().toLowerCase(Locale.ROOT)).distinct()
        .filter(name -> name.matches("[a-z0-9.-]+"))
        .forEach(name -> closer.add(new ControlPlaneLabel(server.client(User.SERVER), name, addresses).start()));
  }

  /** Retries a step without a time limit, like the wait for a quorum, because the store may be electing a leader. */
  private static void retry(Started started, String what, Step step) throws IOException, InterruptedException {
    var reported = "";
    for (var attempts = Wait.forever().every(RETRY_DELAY).start(); ; attempts.awaitNext()) {
      if (started.ended().isDone()) {
        throw new UserError(started.ended().join().sentence());
      }
      try {
        step.run();
        return;
      } catch (Refusal refused) {
        if (!refused.text().equals(reported)) {
          reported = refused.text();
          LOG.info("Waiting to {}: {}", what, reported);
        }
      }
    }
  }
}
