package dev.keelson.api.etcd.v2;

import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.api.etcd.auth.Auth;
import dev.keelson.api.etcd.auth.RemoteGuard;
import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.call.CatchUp;
import dev.keelson.api.etcd.cluster.MemberChanges;
import dev.keelson.api.etcd.page.HttpEndpoint;
import dev.keelson.api.etcd.page.TextResponses;
import dev.keelson.api.etcd.tree.TreeService;
import dev.keelson.api.etcd.v2.auth.AuthHandler;
import dev.keelson.api.etcd.v2.auth.AuthTree;
import dev.keelson.api.etcd.v2.auth.V2Guard;
import dev.keelson.api.etcd.v2.keys.KeysHandler;
import dev.keelson.api.etcd.v2.members.MachinesEndpoint;
import dev.keelson.api.etcd.v2.members.MembersHandler;
import dev.keelson.api.etcd.v2.text.JsonResponses;
import dev.keelson.serving.grpc.CallContext;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import java.util.LinkedHashMap;
import java.util.Map;

/** Finds the handler for a path below {@code /v2/}. */
public final class V2Api implements HttpHandler {
  private static final String MACHINES = "/v2/machines";
  private static final String AUTH_STATUS = "/v2/auth/enable";

  private final V2Guard guard;
  private final RemoteGuard remoteGuard;
  private final CatchUp catchUp;
  private final KeysHandler keys;
  private final MembersHandler members;
  private final AuthHandler auth;
  private final Map<String, HttpEndpoint> endpoints;

  /**
   * Creates the v2 API of this member.
   *
   * @param endpoints further endpoints, by exact path
   * @param users the users of the v2 API
   * @param v3 the users of the v3 API
   */
  public V2Api(Backend backend, MemberChanges changes, TreeService tree, Map<String, HttpEndpoint> endpoints,
      AuthTree users, Auth v3, CatchUp catchUp) {
    var clusterId = Long.toHexString(backend.headers().clusterId());
    this.remoteGuard = v3.remoteGuard();
    this.catchUp = catchUp;
    this.guard = new V2Guard(users, v3.passwords(), v3.rootCheck());
    this.keys = new KeysHandler(tree, guard, catchUp, clusterId, backend.replica()::status);
    this.members = new MembersHandler(changes, guard, () -> backend.replica().status().leaderId(), clusterId);
    this.auth = new AuthHandler(users, tree, v3.passwords(), guard, clusterId);
    var all = new LinkedHashMap<>(endpoints);
    all.put(MACHINES, new MachinesEndpoint(changes));
    this.endpoints = Map.copyOf(all);
  }

  /** Warns if only the v3 API requires authentication. Call it after this member has applied its log. */
  public void warnIfUnprotected() {
    guard.warnIfOnlyV3IsProtected();
  }

  private static boolean isAdministration(String method, String path) {
    boolean reads = method.equals("GET") || method.equals("HEAD");
    return MembersHandler.serves(path) ? !reads : AuthHandler.serves(path) && !(reads && path.equals(AUTH_STATUS));
  }

  @Override
  public void handle(HttpCall call) {
    var path = call.pathOctets();
    if (KeysHandler.serves(path)) {
      keys.handle(call);
    } else if (isAdministration(call.method(), path)) {
      V2Guard.decide(call, remoteGuard.hasFullAccess(CallContext.attributes(call)), full -> {
        if (full) {
          routeAfterCatchUp(call, path, call.method().equals("GET") ? catchUp.hasData() : catchUp.isCurrent());
        } else {
          JsonResponses.message(call, 403, RemoteGuard.REFUSAL, Map.of());
        }
      });
    } else {
      routeAfterCatchUp(call, path, catchUp.hasData() || path.startsWith("/v2/stats/"));
    }
  }

  private void routeAfterCatchUp(HttpCall call, String path, boolean isRecentEnough) {
    if (isRecentEnough) {
      route(call, path);
      return;
    }
    var _ = catchUp.confirm().thenRun(() -> route(call, path)).exceptionally(failure -> {
      JsonResponses.message(call, 500, String.valueOf(Errors.status(failure).getDescription()), Map.of());
      return null;
    });
  }

  private void route(HttpCall call, String path) {
    if (MembersHandler.serves(path)) {
      members.handle(call);
    } else if (AuthHandler.serves(path)) {
      auth.handle(call);
    } else {
      endpoints.getOrDefault(path, TextResponses::notFound).serve(call);
    }
  }
}
