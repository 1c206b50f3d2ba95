package dev.keelson.etcdctl.v3.cluster;

import dev.keelson.api.proto.etcd.MemberAddRequest;
import dev.keelson.api.proto.etcd.MemberListRequest;
import dev.keelson.api.proto.etcd.MemberPromoteRequest;
import dev.keelson.api.proto.etcd.MemberRemoveRequest;
import dev.keelson.api.proto.etcd.MemberUpdateRequest;
import dev.keelson.base.GoSyntaxException;
import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.go.PeerUrl;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.v3.client.Rpcs;
import dev.keelson.etcdctl.v3.session.Session;
import dev.keelson.etcdctl.v3.session.Words;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@code member} commands. */
final class MemberCommands {
  private static final Flag PEERS = Flag.text("peer-urls", "",
      "URLs at which other members reach the member, comma-separated");

  private MemberCommands() {}

  static @Nullable Command<Session> find(String path) {
    return switch (path) {
      case "member list" -> new Command<>(
          path, "", "List the members",
          List.of(Flag.text("consistency", "l",
              "read consistency: l (linearizable) or s (serializable, may be stale)")),
          List.of("etcdctl member list -w table"), MemberCommands::list);
      case "member add" -> new Command<>(
          path, "<memberName> [options]", "Register a new member before starting it",
          List.of(Flag.bool("learner", "add the member as a learner (non-voting member)"), PEERS),
          List.of("etcdctl member add m4 --peer-urls=http://10.0.0.4:2380"), MemberCommands::add);
      case "member remove" -> new Command<>(
          path, "<memberID>", "Remove a member permanently", List.of(),
          List.of("etcdctl member remove 8211f1d0f64f3269"), MemberCommands::remove);
      case "member update" -> new Command<>(
          path, "<memberID> [options]", "Change the peer URLs of a member", List.of(PEERS),
          List.of("etcdctl member update 8211f1d0f64f3269 --peer-urls=http://10.0.0.5:2380"),
          MemberCommands::update);
      case "member promote" -> new Command<>(
          path, "<memberID>", "Promote a learner to a voting member", List.of(),
          List.of("etcdctl member promote 8211f1d0f64f3269"), MemberCommands::promote);
      default -> null;
    };
  }

  private static void list(Session session) throws InterruptedException {
    var linearizable = session.arguments().text("consistency").equals("l");
    session.report(new MembersReport(session.callWithRetry(
        Rpcs.memberList(), MemberListRequest.newBuilder().setLinearizable(linearizable).build())));
  }

  private static void add(Session session) throws InterruptedException {
    var words = session.words();
    if (words.isEmpty()) {
      throw Failure.badArguments("member name not provided");
    }
    if (words.size() > 1) {
      var hint = words.get(1).startsWith("http") ? ", did you mean --peer-urls=" + words.get(1) : "";
      throw Failure.badArguments("too many arguments" + hint);
    }
    var response = session.callOnce(Rpcs.memberAdd(), MemberAddRequest.newBuilder()
        .addAllPeerURLs(validatedPeers(session))
        .setIsLearner(session.arguments().bool("learner"))
        .build());
    session.report(new MemberChangeReport("added", response.getMember().getID(), response.getHeader(), response));
    if (session.reporter().isSimple()) {
      NewMemberSettings.print(session, words.getFirst(), response);
    }
  }

  private static void remove(Session session) throws InterruptedException {
    var id = member(session);
    var response = session.callOnce(Rpcs.memberRemove(), MemberRemoveRequest.newBuilder().setID(id).build());
    session.report(new MemberChangeReport("removed", id, response.getHeader(), response));
  }

  private static void update(Session session) throws InterruptedException {
    var id = member(session);
    var request = MemberUpdateRequest.newBuilder().setID(id).addAllPeerURLs(peers(session)).build();
    var response = session.callOnce(Rpcs.memberUpdate(), request);
    session.report(new MemberChangeReport("updated", id, response.getHeader(), response));
  }

  private static void promote(Session session) throws InterruptedException {
    var id = member(session);
    var response = session.callOnce(Rpcs.memberPromote(), MemberPromoteRequest.newBuilder().setID(id).build());
    session.report(new MemberChangeReport("promoted", id, response.getHeader(), response));
  }

  private static long member(Session session) {
    if (session.words().size() != 1) {
      throw Failure.badArguments("member ID is not provided");
    }
    return Words.parseMemberId(session.words().getFirst());
  }

  private static List<String> peers(Session session) {
    var text = session.arguments().text("peer-urls");
    if (text.isEmpty()) {
      throw Failure.badArguments("member peer urls not provided");
    }
    return List.of(text.split(",", -1));
  }

  /** etcd's client validates the URLs of a new member before sending them, but not those of an update. */
  private static List<String> validatedPeers(Session session) {
    var peers = peers(session);
    try {
      for (var peer : peers) {
        PeerUrl.validate(peer);
      }
    } catch (GoSyntaxException invalid) {
      throw Failure.error(invalid.text());
    }
    return peers;
  }
}
