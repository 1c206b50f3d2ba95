package dev.keelson.store.apply;

import dev.keelson.store.command.Command;
import dev.keelson.store.command.Refusal;
import dev.keelson.store.command.Reply;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.Member;
import dev.keelson.store.row.MemberRow;
import dev.keelson.store.row.RowKey;
import dev.keelson.store.v2.Namespace;
import dev.keelson.store.v2.TreeCommand;
import dev.keelson.store.v2.TreePath;
import dev.keelson.store.v2.TtlOptions;
import dev.keelson.store.v2.tree.TreeApplier;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Applies changes of the member list.
 *
 * <p>etcd also writes each change to its v2 tree. Nobody reads that, but it advances the v2 index, and clients and
 * tests rely on the index of the first write: 4 in a cluster of one.
 */
final class MemberApplier {
  private static final TtlOptions NO_TTL = TtlOptions.permanent(0);

  private MemberApplier() {}

  static Reply bootstrap(Draft draft, TreeApplier tree, Command.BootstrapMembers bootstrap) {
    if (draft.unversionedRows().all(RowKey.memberStart(), RowKey.memberEnd()).isEmpty()) {
      bootstrap.members().forEach(member -> {
        countLookUps(tree, member.equals(bootstrap.members().getFirst()));
        store(draft, member);
        tree.apply(new TreeCommand.Create(clusterPath(member.id(), "raftAttributes"), false, Bytes.EMPTY, NO_TTL));
      });
      tree.apply(new TreeCommand.Set(clusterPath("/version"), false, Bytes.EMPTY, NO_TTL));
      draft.addEffect(new EntryEffect.MembersChanged());
    }
    return new Reply.Done(draft.revision());
  }

  static Reply publish(Draft draft, TreeApplier tree, Command.PublishMember publish) {
    draft.unversionedRows().get(RowKey.member(publish.id())).map(MemberRow::decode).ifPresent(known -> {
      store(draft, new Member(known.id(), publish.name(), known.peerUrls(), publish.clientUrls(), known.learner()));
      tree.apply(new TreeCommand.Set(clusterPath(known.id(), "attributes"), false, Bytes.EMPTY, NO_TTL));
      draft.addEffect(new EntryEffect.MembersChanged()); // other members now know that this one has run
    });
    return new Reply.Done(draft.revision());
  }

  static Reply add(Draft draft, TreeApplier tree, Member member, int learnersMax) {
    MemberList memberList = memberList(draft, tree);
    Optional<Refusal> refusal = memberList.checkAdd(member, learnersMax);
    if (refusal.isPresent()) {
      return new Reply.Refused(draft.revision(), refusal.get());
    }
    tree.apply(new TreeCommand.Create(clusterPath(member.id(), "raftAttributes"), false, Bytes.EMPTY, NO_TTL));
    return storeAndReply(draft, memberList.with(member), member);
  }

  static Reply remove(Draft draft, TreeApplier tree, long id) {
    MemberList memberList = memberList(draft, tree);
    Optional<Refusal> refusal = memberList.checkExists(id);
    if (refusal.isPresent()) {
      return new Reply.Refused(draft.revision(), refusal.get());
    }
    draft.unversionedRows().delete(RowKey.member(id));
    draft.unversionedRows().put(RowKey.removedMember(id), RowKey.NOTHING);
    tree.apply(new TreeCommand.Delete(clusterPath("/members/" + Long.toHexString(id)), true, true, 0));
    tree.apply(
        new TreeCommand.Create(clusterPath("/removed_members/" + Long.toHexString(id)), false, Bytes.EMPTY, NO_TTL));
    draft.addEffect(new EntryEffect.MembersChanged());
    return new Reply.Members(draft.revision(), memberList.without(id));
  }

  static Reply promote(Draft draft, TreeApplier tree, long id) {
    MemberList memberList = memberList(draft, tree);
    Optional<Refusal> refusal = memberList.checkPromote(id);
    if (refusal.isPresent()) {
      return new Reply.Refused(draft.revision(), refusal.get());
    }
    Member known = memberList.member(id);
    return update(draft, tree, memberList, new Member(id, known.name(), known.peerUrls(), known.clientUrls(), false));
  }

  static Reply change(Draft draft, TreeApplier tree, Command.ChangeMember change) {
    MemberList memberList = memberList(draft, tree);
    Optional<Refusal> refusal = memberList.checkPeerUrls(change.id(), change.peerUrls());
    if (refusal.isPresent()) {
      return new Reply.Refused(draft.revision(), refusal.get());
    }
    Member known = memberList.member(change.id());
    return update(draft, tree, memberList,
        new Member(known.id(), known.name(), change.peerUrls(), known.clientUrls(), known.learner()));
  }

  private static Reply update(Draft draft, TreeApplier tree, MemberList memberList, Member member) {
    tree.apply(new TreeCommand.Update(clusterPath(member.id(), "raftAttributes"), Bytes.EMPTY, NO_TTL));
    return storeAndReply(draft, memberList.with(member), member);
  }

  private static Reply storeAndReply(Draft draft, MemberList next, Member member) {
    store(draft, member);
    draft.addEffect(new EntryEffect.MembersChanged());
    return new Reply.Members(draft.revision(), next.members());
  }

  /** As in etcd, the present and the removed members are read before anything is changed. */
  private static MemberList memberList(Draft draft, TreeApplier tree) {
    var members = draft.unversionedRows().all(RowKey.memberStart(), RowKey.memberEnd()).values().stream()
        .map(MemberRow::decode).toList();
    var removed = draft.unversionedRows().all(RowKey.removedMemberStart(), RowKey.removedMemberEnd()).keySet().stream()
        .map(row -> RowKey.removedMemberId(row.array())).collect(Collectors.toUnmodifiableSet());
    tree.countGet(true);
    tree.countGet(!removed.isEmpty());
    return new MemberList(members, removed);
  }

  private static void store(Draft draft, Member member) {
    draft.unversionedRows().put(RowKey.member(member.id()), MemberRow.encode(member));
  }

  /** Counts etcd's v2 gets before it adds a member: one for the members and, if there are any, one for removed ones. */
  private static void countLookUps(TreeApplier tree, boolean first) {
    if (!first) {
      tree.countGet(true);
    }
    tree.countGet(false);
  }

  private static TreePath clusterPath(long memberId, String what) {
    return clusterPath("/members/" + Long.toHexString(memberId) + "/" + what);
  }

  private static TreePath clusterPath(String path) {
    return new TreePath(Namespace.CLUSTER, Bytes.utf8(path));
  }
}
