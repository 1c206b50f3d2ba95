package dev.keelson.api.etcd.auth;

import dev.keelson.api.etcd.call.Reads;
import dev.keelson.api.proto.etcd.AlarmRequest;
import dev.keelson.api.proto.etcd.AuthRoleGetRequest;
import dev.keelson.api.proto.etcd.AuthUserGetRequest;
import dev.keelson.api.proto.etcd.LeaseGrantRequest;
import dev.keelson.api.proto.etcd.LeaseLeasesRequest;
import dev.keelson.api.proto.etcd.LeaseTimeToLiveRequest;
import dev.keelson.api.proto.etcd.MemberListRequest;
import dev.keelson.api.proto.etcd.StatusRequest;
import dev.keelson.store.Store;
import dev.keelson.store.auth.AuthState;
import java.util.concurrent.CompletableFuture;

/** The permissions that each kind of request needs. Requests that are not listed need the root role. */
record PermissionRules(Store store, Reads reads) {
  private static final CompletableFuture<Boolean> YES = CompletableFuture.completedFuture(true);

  CompletableFuture<Boolean> permit(AuthState state, String user, Object request) {
    if (state.isRoot(user)) {
      return YES;
    }
    var keys = new KeyRules(store, reads, (kind, range) -> state.permits(user, kind, range));
    return keys.permit(request).orElseGet(() -> switch (request) {
      case LeaseLeasesRequest _ -> keys.mayReadAllLeases();
      case LeaseGrantRequest _, LeaseTimeToLiveRequest _, MemberListRequest _, StatusRequest _ ->
          completed(state.users().containsKey(user));
      case AlarmRequest alarm when alarm.getAction() == AlarmRequest.AlarmAction.GET ->
          completed(state.users().containsKey(user));
      case AuthUserGetRequest self -> completed(self.getName().equals(user));
      case AuthRoleGetRequest own -> completed(state.roles(user).contains(own.getRole()));
      default -> completed(false);
    });
  }

  private static CompletableFuture<Boolean> completed(boolean permitted) {
    return CompletableFuture.completedFuture(permitted);
  }
}
