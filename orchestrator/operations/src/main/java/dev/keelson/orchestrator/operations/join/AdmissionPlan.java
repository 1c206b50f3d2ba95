package dev.keelson.orchestrator.operations.join;

import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides the next step for a server that asks to join.
 *
 * @param connected ids of the members that are running
 * @param abandoned ids of learners that have been down for too long
 * @param learnersMax {@code --max-learners}
 */
record AdmissionPlan(List<LocalMember> members, Set<Long> connected, Set<Long> abandoned, int learnersMax) {
  sealed interface Step {
    record AddLearner() implements Step {}

    /** A learner has no vote and no data of its own, so removing it loses nothing. */
    record RemoveLearner(LocalMember learner) implements Step {}

    record Wait(String reason) implements Step {}

    record Refuse(String sentence) implements Step {}
  }

  Step next(String name, List<String> peerUrls) {
    var refusal = conflict(name, peerUrls).or(() -> unreachable(peerUrls));
    if (refusal.isPresent()) {
      return new Step.Refuse(refusal.get());
    }
    if (learnersMax == 0) {
      return new Step.Refuse("servers join as learners, and the cluster allows none: restart its server without"
          + " --max-learners=0");
    }
    var learners = members.stream().filter(LocalMember::learner).toList();
    var earlier = learners.stream().filter(learner -> isSame(learner, name, peerUrls)).findFirst();
    if (earlier.isPresent()) {
      return connected.contains(earlier.get().id()) ? waitFor(earlier.get()) : new Step.RemoveLearner(earlier.get());
    }
    // A learner that has not started yet may turn out to have the same name.
    var blocking = learners.stream().filter(learner -> learners.size() >= learnersMax || learner.name().isEmpty())
        .toList();
    return blocking.stream().filter(learner -> abandoned.contains(learner.id())).findFirst()
        .<Step>map(Step.RemoveLearner::new)
        .orElseGet(() -> blocking.isEmpty() ? new Step.AddLearner() : waitFor(blocking.getFirst()));
  }

  /** The voting members that are down, by the names that {@code keelson remove} takes. */
  List<String> down() {
    return voters().stream().filter(voter -> !connected.contains(voter.id())).map(AdmissionPlan::label).toList();
  }

  private static Step waitFor(LocalMember learner) {
    return new Step.Wait("another server (" + String.join(",", learner.peerUrls()) + ") has not finished joining: let"
        + " it finish, or run \"keelson remove " + label(learner) + "\" on a server");
  }

  private Optional<String> conflict(String name, List<String> peerUrls) {
    return voters().stream().filter(voter -> isSame(voter, name, peerUrls)).findFirst().map(voter ->
        (voter.name().equals(name)
            ? "the cluster already has a server named " + name + ": choose another --name"
            : "the cluster's server " + label(voter) + " already has the peer URL " + String.join(",", voter.peerUrls())
                + ": choose another --advertise-address")
        + ", or, if this machine replaces that server, first run \"keelson remove " + label(voter) + "\" on a server");
  }

  private Optional<String> unreachable(List<String> peerUrls) {
    var own = String.join(",", peerUrls);
    for (var voter : voters()) {
      var theirs = String.join(",", voter.peerUrls());
      boolean isLoopbackOnly = isLoopback(voter.peerUrls()) && !isLoopback(peerUrls);
      if (isLoopbackOnly || (!isSecure(voter.peerUrls()) && isSecure(peerUrls))) {
        return Optional.of("the cluster's server " + label(voter) + " has the peer URL " + theirs + ", which "
            + (isLoopbackOnly ? "other machines cannot reach" : "does not use TLS") + ": "
            + remedy(voter, isLoopbackOnly));
      }
      if (isLoopback(peerUrls) && !isLoopback(voter.peerUrls())) {
        return Optional.of("the cluster's servers cannot reach the peer URL " + own
            + ": set --advertise-address to an address of this machine that they can reach");
      }
      if (isSecure(voter.peerUrls()) != isSecure(peerUrls)) {
        return Optional.of("the cluster's members use TLS, and the peer URL " + own + " does not: use https://");
      }
    }
    return Optional.empty();
  }

  private String remedy(LocalMember voter, boolean isLoopbackOnly) {
    if (!isLoopbackOnly && voters().size() > 1) {
      return "join with --listen-peer-urls=http://ADDRESS:2380, because running members cannot change to TLS";
    }
    return "on that server, run \"keelson-etcdctl member update " + Long.toHexString(voter.id())
        + " --peer-urls=https://ADDRESS:2380\" with its address, and restart it with"
        + " --listen-peer-urls=https://ADDRESS:2380 --initial-advertise-peer-urls=https://ADDRESS:2380";
  }

  private List<LocalMember> voters() {
    return members.stream().filter(member -> !member.learner()).toList();
  }

  private static boolean isSame(LocalMember member, String name, List<String> peerUrls) {
    return member.name().equals(name) || !Collections.disjoint(member.peerUrls(), peerUrls);
  }

  private static String label(LocalMember member) {
    return member.name().isEmpty() ? Long.toHexString(member.id()) : member.name();
  }

  private static boolean isSecure(List<String> urls) {
    return urls.stream().anyMatch(url -> url.startsWith("https:") || url.startsWith("unixs:"));
  }

  private static boolean isLoopback(List<String> urls) {
    return urls.stream().allMatch(AdmissionPlan::isLoopback);
  }

  private static boolean isLoopback(String url) {
    try {
      var host = String.valueOf(URI.create(url).getHost()).replaceAll("[\\[\\]]", "");
      return url.startsWith("unix") || host.equals("localhost")
          || IpSyntax.parse(host).filter(InetAddress::isLoopbackAddress).isPresent();
    } catch (IllegalArgumentException malformed) {
      return false; // "member update" accepts any text
    }
  }
}
