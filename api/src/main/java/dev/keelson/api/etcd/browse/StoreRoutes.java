package dev.keelson.api.etcd.browse;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.auth.Logins;
import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.gateway.ErrorBody;
import dev.keelson.api.etcd.gateway.Gateway;
import dev.keelson.api.etcd.local.LocalMembers;
import dev.keelson.api.etcd.local.MemberReports;
import dev.keelson.api.etcd.page.CleanPathRedirect;
import dev.keelson.api.etcd.page.TextResponses;
import dev.keelson.api.etcd.watch.WatchService;
import dev.keelson.base.worker.Threads;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.http.RequestTarget;
import dev.keelson.store.View;
import dev.keelson.store.auth.AuthState;
import dev.keelson.store.watch.WatchHub;
import io.grpc.Attributes;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Serves {@code POST /keelson/v1/store/read/...} and {@code .../write/...}. The path alone determines whether a request
 * may change anything, so that an authorizer of URLs can grant reading without writing. Reads use POST too: a role that
 * may GET every URL, as roles for monitoring often may, must not gain access to all keys. Thread-safe.
 */
public final class StoreRoutes {
  public static final String PREFIX = "/keelson/v1/store/";

  private static final String JSON = "application/json";
  private static final int WATCHERS_MAX = 1_000;

  private static final Map<String, String> GATEWAY_PATHS = Map.of(
      "read/range", "/v3/kv/range",
      "read/watch", "/v3/watch",
      "read/leases", "/v3/lease/leases",
      "read/lease", "/v3/lease/timetolive",
      "write/txn", "/v3/kv/txn",
      "write/revoke", "/v3/lease/revoke");

  /** Maps v2 routes to HTTP methods. The key's path follows the route; query and body are as in {@code /v2/keys}. */
  private static final Map<String, String> V2_METHODS =
      Map.of("read/v2/get/", "GET", "write/v2/put/", "PUT", "write/v2/delete/", "DELETE");
  private static final Executor THREADS = Threads.executor("watcher list");

  private final Backend backend;
  private final Logins logins;
  private final Gateway gateway;
  private final Optional<HttpHandler> v2;
  private final WatchHub hub;
  private final MemberStates members;

  /** @param v2 empty if that API is disabled */
  public StoreRoutes(
      Backend backend, Logins logins, Gateway gateway, Optional<HttpHandler> v2, WatchHub hub, LocalMembers members,
      MemberReports reports) {
    this.backend = backend;
    this.logins = logins;
    this.gateway = gateway;
    this.v2 = v2;
    this.hub = hub;
    this.members = new MemberStates(members, reports);
  }

  /** Answers a POST request whose path begins with {@link #PREFIX}. Does not block. */
  public void handle(HttpCall call, ConsoleUser visitor, Responder responder) {
    String route = call.pathOctets().substring(PREFIX.length());
    var forwarding = new Forwarding(call, visitor, responder);
    try {
      Grants grants = grants(visitor.etcdUser());
      switch (route) {
        case "read/access" -> respond(responder, Documents.access(grants, v2.isPresent()));
        case "read/keys" -> respond(responder, keys(KeyQuery.parse(call.body()), visitor.etcdUser()));
        case "read/watchers" -> respond(responder, watchers(grants));
        case "read/members" -> respond(responder, members.collect());
        default -> forward(route, forwarding);
      }
    } catch (StatusRuntimeException refused) {
      refuse(responder, refused.getStatus());
    }
  }

  private Grants grants(String user) {
    AuthState state = logins.state();
    if (state.enabled() && !state.users().containsKey(user)) {
      throw Status.PERMISSION_DENIED.withDescription("etcd's authentication is enabled, and it has no user \"" + user
          + "\"; add that user with keelson-etcdctl user add, and grant it the roles that the console may use")
          .asRuntimeException();
    }
    return Grants.of(state, user);
  }

  private CompletableFuture<ObjectNode> keys(KeyQuery query, String user) {
    return backend.reads().linearizable(() -> {
      try (View view = backend.store().view()) {
        return new KeyTree(view, grants(user).readable(), query).page();
      }
    });
  }

  /** Requires root, because the list shows the keys and addresses of other users. */
  private CompletableFuture<ObjectNode> watchers(Grants grants) {
    if (!grants.root()) {
      throw EtcdError.PERMISSION_DENIED.exception();
    }
    return hub.list(WATCHERS_MAX).thenApplyAsync(Documents::watchers, THREADS);
  }

  private void forward(String route, Forwarding forwarding) {
    String path = GATEWAY_PATHS.get(route);
    if (path != null) {
      var visitor = forwarding.visitor();
      var connection = Attributes.newBuilder().set(Logins.USER, visitor.etcdUser())
          .set(WatchService.CLIENT, visitor.name().isEmpty() ? "console" : "console of " + visitor.name()).build();
      forwarding.request("POST", RequestTarget.parse(path), JSON).handleBy(call -> gateway.handle(call, connection));
      return;
    }
    var method = V2_METHODS.entrySet().stream().filter(entry -> route.startsWith(entry.getKey())).findFirst()
        .orElseThrow(() -> Status.NOT_FOUND.withDescription("the store has no such route").asRuntimeException());
    forwardToV2(method.getValue(), "/v2/keys/" + route.substring(method.getKey().length()), forwarding);
  }

  private void forwardToV2(String method, String path, Forwarding forwarding) {
    // The v2 API expects a cleaned path: ".." would lead to its users.
    if (!CleanPathRedirect.clean(path).equals(path)) {
      throw Status.INVALID_ARGUMENT.withDescription("a v2 key cannot contain //, /./ or /../").asRuntimeException();
    }
    var handler = v2.orElseThrow(() ->
        Status.NOT_FOUND.withDescription("the v2 API is disabled by --enable-v2=false").asRuntimeException());
    var target = new RequestTarget(forwarding.call().target(), path, forwarding.call().rawQuery());
    forwarding.request(method, target, "application/x-www-form-urlencoded").handleBy(handler);
  }

  private static void respond(Responder responder, CompletableFuture<ObjectNode> document) {
    var _ = document.whenComplete((found, failure) -> {
      if (failure == null) {
        respond(responder, found);
      } else {
        refuse(responder, Errors.status(failure));
      }
    });
  }

  private static void respond(Responder responder, ObjectNode document) {
    responder.respond(200, JSON, TextResponses.bytes(document.toString()));
  }

  private static void refuse(Responder responder, Status status) {
    responder.respond(ErrorBody.httpStatus(status), JSON, ErrorBody.unary(status));
  }
}
