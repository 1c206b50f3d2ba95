package dev.keelson.orchestrator.operations.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.api.etcd.PeerRequests;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.local.DamagedMember;
import dev.keelson.api.etcd.member.DataDirectory;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.api.etcd.member.Identity;
import dev.keelson.base.Causes;
import dev.keelson.orchestrator.operations.shared.Records;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Asks the other members for a repair, unless something on this machine prevents it. Blocks.
 *
 * @param enabled {@code --auto-repair}
 */
record RepairRequests(Settings settings, boolean enabled, DamagedMember damaged, RepairFiles files) {
  private static final int COPIES_MAX = 3;
  /** Twice the space below which a member stops writing. */
  private static final long SPARE_BYTES_MIN = 256L << 20;
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);

  /** Sends {@link RepairAdmission#CHECK} or {@link RepairAdmission#REPLACE} to each peer until one decides. */
  RepairResponse send(String verb) throws IOException, DirectoryException {
    return send(verb, damaged.identity(), damaged.initialPeers());
  }

  /** Sends the request for a member whose identity the caller has already read. */
  RepairResponse send(String verb, Identity identity, List<String> initialPeers) throws IOException {
    var peers = files.peers().orElse(initialPeers);
    var obstacle = peers.isEmpty() ? Optional.of("it knows no other member") : obstacle();
    if (obstacle.isPresent()) {
      return RepairResponse.refused(obstacle.get());
    }
    var path = "%s%s/%x/%x".formatted(RepairAdmission.PATH, verb, identity.clusterId(), identity.memberId());
    var reasons = new ArrayList<String>();
    for (var peer : peers) {
      var response = sendTo(peer, path);
      if (response.verdict() != RepairResponse.Verdict.LATER) {
        return response;
      }
      reasons.add(peer + ": " + response.reason());
    }
    return RepairResponse.later(String.join("; ", reasons));
  }

  private Optional<String> obstacle() throws IOException {
    if (!enabled) {
      return Optional.of("it has --auto-repair=false");
    }
    if (settings.cluster().forced() || DataDirectory.unlocked(damaged.dataDirectory()).isForcingNewCluster()) {
      return Optional.of("it was started with --force-new-cluster");
    }
    var copies = damaged.copies();
    if (copies.size() >= COPIES_MAX) {
      return Optional.of("it keeps the data of " + copies.size() + " earlier repairs; check its disk, and delete "
          + copies.getFirst());
    }
    long missing = SPARE_BYTES_MIN - damaged.spareBytes();
    return missing <= 0 ? Optional.empty() : Optional.of("its disk has no room for a second store; free "
        + Math.ceilDiv(missing, 1 << 20) + " MiB");
  }

  private RepairResponse sendTo(String peer, String path) {
    try {
      return new PeerRequests(settings).post(peer, path, RESPONSE_TIMEOUT)
          .flatMap(body -> Records.decode(body.getBytes(UTF_8), RepairResponse.class))
          .orElseGet(() -> RepairResponse.later("that member is starting, is a witness, or runs an earlier release"));
    } catch (IOException unreachable) {
      return RepairResponse.later(Causes.describeConnectionError(unreachable));
    }
  }
}
