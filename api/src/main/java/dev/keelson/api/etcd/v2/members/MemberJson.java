package dev.keelson.api.etcd.v2.members;

import dev.keelson.base.GoJson;
import dev.keelson.store.model.Member;
import java.util.Comparator;
import java.util.List;

/** Writes members as JSON. */
final class MemberJson {
  private MemberJson() {}

  static byte[] member(Member member) {
    var json = new GoJson();
    write(json, member);
    return json.line();
  }

  /** Writes the members sorted by ID. */
  static byte[] collection(List<Member> members) {
    var json = new GoJson().openObject().name("members").openArray();
    members.stream().sorted(Comparator.comparing(Member::id, Long::compareUnsigned))
        .forEach(member -> write(json, member));
    return json.closeArray().closeObject().line();
  }

  private static void write(GoJson json, Member member) {
    json.openObject().name("id").text(Long.toHexString(member.id())).name("name").text(member.name());
    urls(json.name("peerURLs"), member.peerUrls());
    urls(json.name("clientURLs"), member.clientUrls());
    json.closeObject();
  }

  private static void urls(GoJson json, List<String> urls) {
    json.openArray();
    urls.forEach(json::text);
    json.closeArray();
  }
}
