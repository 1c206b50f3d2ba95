package dev.keelson.store.apply;

import dev.keelson.store.command.Refusal;
import dev.keelson.store.model.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The members, sorted by unsigned id, and the ids of removed ones. Validates changes as etcd does, in its order. */
record MemberList(List<Member> members, Set<Long> removed) {
  MemberList {
    members = List.copyOf(members);
    removed = Set.copyOf(removed);
  }

  Optional<Refusal> checkAdd(Member member, int learnersMax) {
    if (removed.contains(member.id())) {
      return Optional.of(new Refusal.MemberRemoved(member.id()));
    }
    if (find(member.id()).isPresent()) {
      return Optional.of(new Refusal.MemberExists(member.id()));
    }
    if (isTaken(member.peerUrls(), member.id())) {
      return Optional.of(new Refusal.PeerUrlExists());
    }
    boolean full = members.stream().filter(Member::learner).count() >= learnersMax;
    return member.learner() && full ? Optional.of(new Refusal.TooManyLearners()) : Optional.empty();
  }

  Optional<Refusal> checkExists(long id) {
    if (removed.contains(id)) {
      return Optional.of(new Refusal.MemberRemoved(id));
    }
    return find(id).isPresent() ? Optional.empty() : Optional.of(new Refusal.MemberNotFound(id));
  }

  Optional<Refusal> checkPromote(long id) {
    return checkExists(id)
        .or(() -> member(id).learner() ? Optional.empty() : Optional.of(new Refusal.NotLearner(id)));
  }

  Optional<Refusal> checkPeerUrls(long id, List<String> peerUrls) {
    return checkExists(id)
        .or(() -> isTaken(peerUrls, id) ? Optional.of(new Refusal.PeerUrlExists()) : Optional.empty());
  }

  /** Returns a member that must exist. */
  Member member(long id) {
    return find(id).orElseThrow();
  }

  /** Adds the member, or replaces the one with its id. */
  MemberList with(Member member) {
    var all = new ArrayList<>(without(member.id()));
    all.add(member);
    all.sort(Comparator.comparing(Member::id, Long::compareUnsigned));
    return new MemberList(all, removed);
  }

  List<Member> without(long id) {
    return members.stream().filter(member -> member.id() != id).toList();
  }

  private Optional<Member> find(long id) {
    return members.stream().filter(member -> member.id() == id).findFirst();
  }

  private boolean isTaken(List<String> peerUrls, long by) {
    return without(by).stream().anyMatch(other -> other.peerUrls().stream().anyMatch(peerUrls::contains));
  }
}
