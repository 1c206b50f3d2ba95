package dev.keelson.api.etcd.auth;

import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.call.Unary;
import dev.keelson.api.proto.etcd.AuthGrpc;
import dev.keelson.api.proto.etcd.AuthUserAddRequest;
import dev.keelson.api.proto.etcd.AuthUserAddResponse;
import dev.keelson.api.proto.etcd.AuthUserChangePasswordRequest;
import dev.keelson.api.proto.etcd.AuthUserChangePasswordResponse;
import dev.keelson.api.proto.etcd.AuthUserDeleteResponse;
import dev.keelson.api.proto.etcd.AuthUserGetResponse;
import dev.keelson.api.proto.etcd.AuthUserGrantRoleResponse;
import dev.keelson.api.proto.etcd.AuthUserListResponse;
import dev.keelson.api.proto.etcd.AuthUserRevokeRoleResponse;
import dev.keelson.store.auth.AuthCommand;
import dev.keelson.store.auth.AuthState;
import io.grpc.ServerServiceDefinition;
import java.util.concurrent.CompletableFuture;

/** The user methods of the Auth service. */
record Users(AuthService auth, Passwords passwords) {
  void addTo(ServerServiceDefinition.Builder service) {
    service.addMethod(Unary.method(AuthGrpc.getUserAddMethod(), this::add))
        .addMethod(Unary.method(AuthGrpc.getUserChangePasswordMethod(), this::changePassword))
        .addMethod(Unary.method(AuthGrpc.getUserDeleteMethod(), request ->
            auth.change(new AuthCommand.DeleteUser(request.getName()))
                .thenApply(header -> AuthUserDeleteResponse.newBuilder().setHeader(header).build())))
        .addMethod(Unary.method(AuthGrpc.getUserGrantRoleMethod(), request ->
            auth.change(new AuthCommand.GrantRole(request.getUser(), request.getRole()))
                .thenApply(header -> AuthUserGrantRoleResponse.newBuilder().setHeader(header).build())))
        .addMethod(Unary.method(AuthGrpc.getUserRevokeRoleMethod(), request ->
            auth.change(new AuthCommand.RevokeRole(request.getName(), request.getRole()))
                .thenApply(header -> AuthUserRevokeRoleResponse.newBuilder().setHeader(header).build())))
        .addMethod(Unary.method(AuthGrpc.getUserGetMethod(), request ->
            auth.readState(state -> get(state, request.getName()))))
        .addMethod(Unary.method(AuthGrpc.getUserListMethod(), _ -> auth.readState(state ->
            AuthUserListResponse.newBuilder().setHeader(auth.header()).addAllUsers(state.users().keySet()).build())));
  }

  private CompletableFuture<AuthUserAddResponse> add(AuthUserAddRequest request) {
    if (request.getName().isEmpty()) {
      return Unary.refused(EtcdError.USER_EMPTY);
    }
    CompletableFuture<String> hash = request.getOptions().getNoPassword()
        ? CompletableFuture.completedFuture("")
        : passwords.hash(request.getPassword());
    return hash.thenCompose(hashed -> auth.change(new AuthCommand.AddUser(request.getName(), hashed)))
        .thenApply(header -> AuthUserAddResponse.newBuilder().setHeader(header).build());
  }

  private CompletableFuture<AuthUserChangePasswordResponse> changePassword(AuthUserChangePasswordRequest request) {
    var hash = request.getHashedPassword().isEmpty()
        ? passwords.hash(request.getPassword())
        : Passwords.decodeHash(request.getHashedPassword());
    return hash.thenCompose(hashed -> auth.change(new AuthCommand.ChangePassword(request.getName(), hashed)))
        .thenApply(header -> AuthUserChangePasswordResponse.newBuilder().setHeader(header).build());
  }

  private AuthUserGetResponse get(AuthState state, String name) {
    if (!state.users().containsKey(name)) {
      throw EtcdError.USER_NOT_FOUND.exception();
    }
    return AuthUserGetResponse.newBuilder().setHeader(auth.header()).addAllRoles(state.roles(name)).build();
  }
}
