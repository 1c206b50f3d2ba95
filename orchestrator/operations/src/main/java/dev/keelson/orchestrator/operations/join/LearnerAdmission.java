package dev.keelson.orchestrator.operations.join;

import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.base.time.Backoff;
import dev.keelson.orchestrator.operations.join.AdmissionPlan.Step;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.local.StoreMembers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds joining servers as learners, one at a time, following an {@link AdmissionPlan}. Thread-safe. */
final class LearnerAdmission {
  private static final Logger LOG = LoggerFactory.getLogger(LearnerAdmission.class);

  /**
   * How long a learner may be down. A slow machine needs half a minute to start, and a learner that is removed too
   * early joins again by itself. Each removal doubles the limit, so that slow servers do not keep removing each other.
   */
  private static final Backoff DOWN_TIMEOUT = new Backoff(Duration.ofMinutes(1), Duration.ofMinutes(8));

  private final StoreMembers members;
  private final int learnersMax;
  private final InstantSource clock;

  /** When this server first saw each learner down. Waiting servers repeat their requests, so no timer is needed. */
  private final Map<Long, Instant> downSince = new HashMap<>();

  /** The number of abandoned learners removed since the cluster last had no learner. */
  private int removals;

  LearnerAdmission(StoreMembers members, int learnersMax, InstantSource clock) {
    this.members = members;
    this.learnersMax = learnersMax;
    this.clock = clock;
  }

  /**
   * Returns the new learner's id.
   *
   * @param beforeAdd runs before the learner is added
   * @throws Refusal 400 if the server cannot join, 429 if it has to wait for its turn, 5xx if the cluster is unhealthy
   */
  synchronized long admit(String name, List<String> peerUrls, Runnable beforeAdd) {
    var plan = plan();
    if (plan.members().stream().noneMatch(LocalMember::learner)) {
      removals = 0;
    }
    for (; ; plan = plan()) {
      switch (plan.next(name, peerUrls)) {
        case Step.Refuse(String sentence) -> throw Refusals.badRequest(sentence);
        case Step.Wait(String reason) -> throw Refusals.tooManyRequests(reason, 1);
        case Step.RemoveLearner(LocalMember learner) -> {
          LOG.warn("Removing the learner at {}, which is down, so that {} can join", learner.peerUrls(), name);
          members.remove(learner.id());
          removals += plan.abandoned().contains(learner.id()) ? 1 : 0;
        }
        case Step.AddLearner _ -> {
          beforeAdd.run();
          return add(name, peerUrls, plan.down());
        }
      }
    }
  }

  private long add(String name, List<String> peerUrls, List<String> down) {
    try {
      long id = members.addLearner(peerUrls);
      LOG.info("Added the server {} at {} as learner {}", name, peerUrls, Long.toHexString(id));
      return id;
    } catch (Refusal refused) {
      if (down.isEmpty()) {
        throw refused;
      }
      throw Refusals.unavailable("the cluster cannot add a server while " + String.join(" and ", down)
          + (down.size() == 1 ? " is" : " are") + " down: start it, or run \"keelson remove " + down.getFirst()
          + "\" on a server");
    }
  }

  private AdmissionPlan plan() {
    var all = members.list();
    Set<Long> connected = all.stream().map(LocalMember::id).filter(members::isConnected).collect(Collectors.toSet());
    var down = all.stream().filter(LocalMember::learner).map(LocalMember::id).filter(id -> !connected.contains(id))
        .toList();
    var now = clock.instant();
    downSince.keySet().retainAll(down);
    var limit = DOWN_TIMEOUT.after(removals + 1);
    var abandoned = down.stream().filter(id -> !downSince.computeIfAbsent(id, _ -> now).plus(limit).isAfter(now))
        .collect(Collectors.toSet());
    return new AdmissionPlan(all, connected, abandoned, learnersMax);
  }
}
