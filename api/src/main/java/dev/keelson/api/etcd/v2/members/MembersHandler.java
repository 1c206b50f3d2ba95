package dev.keelson.api.etcd.v2.members;

import dev.keelson.api.etcd.cluster.MemberChanges;
import dev.keelson.api.etcd.cluster.Outcome;
import dev.keelson.api.etcd.cluster.PeerUrls;
import dev.keelson.api.etcd.page.TextResponses;
import dev.keelson.api.etcd.v2.auth.V2Guard;
import dev.keelson.api.etcd.v2.text.JsonResponses;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.store.command.Refusal;
import dev.keelson.store.model.Member;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** {@code /v2/members}: lists members and the leader; adds, changes and removes members. */
public final class MembersHandler implements HttpHandler {
  private static final String PATH = "/v2/members";
  private static final Set<String> METHODS = Set.of("GET", "POST", "DELETE", "PUT");
  private static final int HEXADECIMAL = 16;
  private static final String UNKNOWN = "No such member: ";

  private final MemberChanges changes;
  private final V2Guard guard;
  private final LongSupplier leaderId;
  private final Map<String, String> headers;

  /** {@code leaderId} gives 0 without a leader, and {@code clusterId} is hexadecimal. */
  public MembersHandler(MemberChanges changes, V2Guard guard, LongSupplier leaderId, String clusterId) {
    this.changes = changes;
    this.guard = guard;
    this.leaderId = leaderId;
    this.headers = Map.of(JsonResponses.CLUSTER_ID, clusterId);
  }

  /** Whether the path is {@code /v2/members} or below it. */
  public static boolean serves(String path) {
    return path.equals(PATH) || path.startsWith(PATH + "/");
  }

  @Override
  public void handle(HttpCall call) {
    if (!METHODS.contains(call.method())) {
      TextResponses.notAllowed(call, "GET,POST,DELETE,PUT");
      return;
    }
    guard.admitToMembers(call, () -> respond(call));
  }

  private void respond(HttpCall call) {
    var rest = call.path().substring(PATH.length());
    var id = rest.startsWith("/") ? rest.substring(1) : rest;
    switch (call.method()) {
      case "GET" -> respond(call, changes.list(), members -> get(call, id, members));
      case "POST" ->
          withUrls(call, urls -> respond(call, changes.add(urls, false), outcome -> respondToAdd(call, outcome)));
      case "PUT" -> withId(call, id, memberId -> withUrls(call,
          urls -> respond(call, changes.updatePeerUrls(memberId, urls), outcome -> respondToUpdate(call, outcome))));
      default -> withId(call, id,
          memberId -> respond(call, changes.remove(memberId), outcome -> respondToRemove(call, outcome)));
    }
  }

  private void get(HttpCall call, String id, List<Member> members) {
    switch (id) {
      case "" -> JsonResponses.json(call, 200, MemberJson.collection(members), headers);
      case "leader" -> {
        long leader = leaderId.getAsLong();
        Optional<Member> leads = members.stream().filter(member -> member.id() == leader).findFirst();
        leads.ifPresentOrElse(
            member -> JsonResponses.json(call, 200, MemberJson.member(member), headers),
            () -> refuse(call, 503, "During election"));
      }
      default -> refuse(call, 404, "Not found");
    }
  }

  private void respondToAdd(HttpCall call, Outcome outcome) {
    if (outcome instanceof Outcome.Changed changed) {
      JsonResponses.json(call, 201, MemberJson.member(changed.member()), headers);
    } else {
      refuse(call, outcome);
    }
  }

  /** Updating a removed member fails with 500, because etcd does not handle that case. */
  private void respondToUpdate(HttpCall call, Outcome outcome) {
    if (outcome instanceof Outcome.Refused(Refusal.MemberRemoved _)) {
      internalError(call);
    } else {
      respondToRemove(call, outcome);
    }
  }

  private void respondToRemove(HttpCall call, Outcome outcome) {
    if (outcome instanceof Outcome.Changed) {
      call.respond(204, "", new byte[0], headers);
    } else {
      refuse(call, outcome);
    }
  }

  private void refuse(HttpCall call, Outcome outcome) {
    switch (outcome) {
      case Outcome.Refused(Refusal.PeerUrlExists _) -> refuse(call, 409, "membership: peerURL exists");
      case Outcome.Refused(Refusal.MemberExists _) -> refuse(call, 409, "membership: ID exists");
      case Outcome.Refused(Refusal.MemberNotFound(long id)) -> refuse(call, 404, UNKNOWN + Long.toHexString(id));
      case Outcome.Refused(Refusal.MemberRemoved(long id)) ->
          refuse(call, 410, "Member permanently removed: " + Long.toHexString(id));
      case Outcome.Refused _, Outcome.NotEnoughStarted _, Outcome.NotInSync _, Outcome.Unhealthy _,
          Outcome.Unsupported _, Outcome.Changed _ -> internalError(call);
    }
  }

  /** Calls {@code then} with the id if it is valid, and responds with an error otherwise. */
  private void withId(HttpCall call, String id, LongConsumer then) {
    if (id.isEmpty()) {
      TextResponses.notAllowed(call, "", headers);
      return;
    }
    try {
      if (!id.startsWith("+")) {
        then.accept(Long.parseUnsignedLong(id, HEXADECIMAL));
        return;
      }
    } catch (NumberFormatException _) {
      // Not a valid ID; refused below.
    }
    refuse(call, 404, UNKNOWN + id);
  }

  /** Calls {@code then} with the URLs of the body if they are valid, and responds with an error otherwise. */
  private void withUrls(HttpCall call, Consumer<List<String>> then) {
    var type = call.header("content-type").orElse("");
    if (!PeerUrlsBody.isJson(type)) {
      refuse(call, 415, "Bad Content-Type " + type + ", accept application/json");
      return;
    }
    try {
      then.accept(PeerUrlsBody.read(call.body()));
    } catch (PeerUrls.InvalidUrlException invalid) {
      refuse(call, 400, String.valueOf(invalid.getMessage()));
    }
  }

  private <T> void respond(HttpCall call, CompletableFuture<T> result, Consumer<T> then) {
    var _ = result.whenComplete((value, failure) -> {
      if (failure != null) {
        internalError(call);
      } else {
        then.accept(value);
      }
    });
  }

  private void internalError(HttpCall call) {
    refuse(call, 500, "Internal Server Error");
  }

  private void refuse(HttpCall call, int status, String message) {
    JsonResponses.message(call, status, message, headers);
  }
}
