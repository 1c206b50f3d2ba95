package dev.keelson.api.etcd.auth;

import com.google.protobuf.ByteString;
import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.call.Unary;
import dev.keelson.api.proto.etcd.AuthGrpc;
import dev.keelson.api.proto.etcd.AuthRoleAddRequest;
import dev.keelson.api.proto.etcd.AuthRoleAddResponse;
import dev.keelson.api.proto.etcd.AuthRoleDeleteResponse;
import dev.keelson.api.proto.etcd.AuthRoleGetResponse;
import dev.keelson.api.proto.etcd.AuthRoleGrantPermissionRequest;
import dev.keelson.api.proto.etcd.AuthRoleGrantPermissionResponse;
import dev.keelson.api.proto.etcd.AuthRoleListResponse;
import dev.keelson.api.proto.etcd.AuthRoleRevokePermissionRequest;
import dev.keelson.api.proto.etcd.AuthRoleRevokePermissionResponse;
import dev.keelson.store.auth.AuthCommand;
import dev.keelson.store.auth.AuthState;
import dev.keelson.store.auth.Permission;
import dev.keelson.store.auth.Role;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;

/** The role methods of the Auth service. */
record Roles(AuthService auth) {
  void addTo(ServerServiceDefinition.Builder service) {
    service.addMethod(Unary.method(AuthGrpc.getRoleAddMethod(), this::add))
        .addMethod(Unary.method(AuthGrpc.getRoleDeleteMethod(), request ->
            auth.change(new AuthCommand.DeleteRole(request.getRole()))
                .thenApply(header -> AuthRoleDeleteResponse.newBuilder().setHeader(header).build())))
        .addMethod(Unary.method(AuthGrpc.getRoleGrantPermissionMethod(), this::grant))
        .addMethod(Unary.method(AuthGrpc.getRoleRevokePermissionMethod(), this::revoke))
        .addMethod(Unary.method(AuthGrpc.getRoleGetMethod(), request ->
            auth.readState(state -> get(state, request.getRole()))))
        .addMethod(Unary.method(AuthGrpc.getRoleListMethod(), _ -> auth.readState(state ->
            AuthRoleListResponse.newBuilder().setHeader(auth.header()).addAllRoles(state.roles().keySet()).build())));
  }

  private CompletableFuture<AuthRoleAddResponse> add(AuthRoleAddRequest request) {
    if (request.getName().isEmpty()) {
      return Unary.refused(EtcdError.ROLE_EMPTY);
    }
    return auth.change(new AuthCommand.AddRole(request.getName()))
        .thenApply(header -> AuthRoleAddResponse.newBuilder().setHeader(header).build());
  }

  private CompletableFuture<AuthRoleGrantPermissionResponse> grant(AuthRoleGrantPermissionRequest request) {
    if (!request.hasPerm()) {
      return Unary.refused(EtcdError.PERMISSION_NOT_GIVEN);
    }
    var given = request.getPerm();
    var permission = new Permission(kind(given), bytes(given.getKey()), bytes(given.getRangeEnd()));
    if (!isValid(permission)) {
      return Unary.refused(EtcdError.INVALID_AUTH_MANAGEMENT);
    }
    return auth.change(new AuthCommand.GrantPermission(request.getName(), permission))
        .thenApply(header -> AuthRoleGrantPermissionResponse.newBuilder().setHeader(header).build());
  }

  /** The key may be empty only as the start of a range. */
  private static boolean isValid(Permission permission) {
    return permission.rangeEnd().isEmpty()
        ? !permission.key().isEmpty()
        : !KeyRange.of(permission.key(), permission.rangeEnd()).isEmpty();
  }

  private CompletableFuture<AuthRoleRevokePermissionResponse> revoke(AuthRoleRevokePermissionRequest request) {
    return auth
        .change(new AuthCommand.RevokePermission(
            request.getRole(), bytes(request.getKey()), bytes(request.getRangeEnd())))
        .thenApply(header -> AuthRoleRevokePermissionResponse.newBuilder().setHeader(header).build());
  }

  private AuthRoleGetResponse get(AuthState state, String name) {
    Role role = state.roles().get(name);
    if (role == null) {
      throw EtcdError.ROLE_NOT_FOUND.exception();
    }
    var response = AuthRoleGetResponse.newBuilder().setHeader(auth.header());
    role.permissions().forEach(permission -> response.addPerm(message(permission)));
    return response.build();
  }

  private static Permission.Kind kind(dev.keelson.api.proto.auth.Permission permission) {
    return switch (permission.getPermType()) {
      case READ -> Permission.Kind.READ;
      case WRITE -> Permission.Kind.WRITE;
      case READWRITE -> Permission.Kind.READWRITE;
      case UNRECOGNIZED -> throw Status.INVALID_ARGUMENT
          .withDescription("etcdserver: unknown permission type " + permission.getPermTypeValue())
          .asRuntimeException();
    };
  }

  private static dev.keelson.api.proto.auth.Permission message(Permission permission) {
    return dev.keelson.api.proto.auth.Permission.newBuilder()
        .setPermType(switch (permission.kind()) {
          case READ -> dev.keelson.api.proto.auth.Permission.Type.READ;
          case WRITE -> dev.keelson.api.proto.auth.Permission.Type.WRITE;
          case READWRITE -> dev.keelson.api.proto.auth.Permission.Type.READWRITE;
        })
        .setKey(ByteString.copyFrom(permission.key().array()))
        .setRangeEnd(ByteString.copyFrom(permission.rangeEnd().array()))
        .build();
  }

  private static Bytes bytes(ByteString string) {
    return Bytes.wrap(string.toByteArray());
  }
}
