package dev.keelson.etcdctl.v3.cluster;

import dev.keelson.api.proto.etcd.Member;
import dev.keelson.api.proto.etcd.MemberAddResponse;
import dev.keelson.api.proto.etcd.MemberListRequest;
import dev.keelson.etcdctl.v3.client.Rpcs;
import dev.keelson.etcdctl.v3.session.Session;
import java.util.ArrayList;
import java.util.List;

/** Prints the settings with which an added member must be started. */
final class NewMemberSettings {
  private NewMemberSettings() {}

  static void print(Session session, String name, MemberAddResponse added) throws InterruptedException {
    var out = session.terminal().out();
    var cluster = new ArrayList<String>();
    for (var member : members(session, added)) {
      var memberName = member.getID() == added.getMember().getID() ? name : member.getName();
      member.getPeerURLsList().forEach(url -> cluster.add(memberName + "=" + url));
    }
    out.println("");
    out.println("ETCD_NAME=\"" + name + "\"");
    out.println("ETCD_INITIAL_CLUSTER=\"" + String.join(",", cluster) + "\"");
    out.println("ETCD_INITIAL_ADVERTISE_PEER_URLS=\"" + String.join(",", added.getMember().getPeerURLsList()) + "\"");
    out.println("ETCD_INITIAL_CLUSTER_STATE=\"existing\"");
  }

  /** Returns the current member list, or that of the response if the new member is still missing from it. */
  private static List<Member> members(Session session, MemberAddResponse added) throws InterruptedException {
    var request = MemberListRequest.newBuilder().setLinearizable(true).build();
    var known = session.callWithRetry(Rpcs.memberList(), request).getMembersList();
    return known.stream().anyMatch(member -> member.getID() == added.getMember().getID())
        ? known
        : added.getMembersList();
  }
}
