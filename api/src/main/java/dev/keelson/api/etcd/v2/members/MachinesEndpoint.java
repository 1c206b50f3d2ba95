package dev.keelson.api.etcd.v2.members;

import dev.keelson.api.etcd.cluster.MemberChanges;
import dev.keelson.api.etcd.page.HttpEndpoint;
import dev.keelson.api.etcd.page.TextResponses;
import dev.keelson.serving.http.HttpCall;
import java.util.List;
import java.util.stream.Collectors;

/** {@code /v2/machines}: the client URLs of all members on one line. */
public final class MachinesEndpoint implements HttpEndpoint {
  private final MemberChanges changes;

  public MachinesEndpoint(MemberChanges changes) {
    this.changes = changes;
  }

  @Override
  public void serve(HttpCall call) {
    if (!call.method().equals("GET") && !call.method().equals("HEAD")) {
      TextResponses.notAllowed(call, "GET,HEAD");
      return;
    }
    var _ = changes.list().whenComplete((members, failure) -> {
      if (failure != null) {
        TextResponses.error(call, 500, "Internal Server Error");
      } else {
        TextResponses.ok(call, members.stream().map(member -> member.clientUrls()).flatMap(List::stream).sorted()
            .collect(Collectors.joining(", ")));
      }
    });
  }
}
