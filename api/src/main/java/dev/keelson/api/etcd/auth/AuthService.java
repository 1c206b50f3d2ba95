package dev.keelson.api.etcd.auth;

import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.call.Unary;
import dev.keelson.api.proto.etcd.AuthDisableResponse;
import dev.keelson.api.proto.etcd.AuthEnableResponse;
import dev.keelson.api.proto.etcd.AuthGrpc;
import dev.keelson.api.proto.etcd.AuthStatusResponse;
import dev.keelson.api.proto.etcd.AuthenticateRequest;
import dev.keelson.api.proto.etcd.AuthenticateResponse;
import dev.keelson.api.proto.etcd.ResponseHeader;
import dev.keelson.store.auth.AuthCommand;
import dev.keelson.store.auth.AuthState;
import dev.keelson.store.auth.User;
import dev.keelson.store.command.Command;
import dev.keelson.store.model.Bytes;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Implements {@code etcdserverpb.Auth}: enables and disables authentication and issues tokens. Thread-safe.
 * {@link Users} and {@link Roles} have the other methods.
 */
final class AuthService {
  private static final int SECRET_BYTES = 32;

  private final Backend backend;
  private final Accounts accounts;
  private final Passwords passwords;
  private final Tokens tokens;
  private final SecureRandom random = new SecureRandom();

  AuthService(Backend backend, Accounts accounts, Passwords passwords, Tokens tokens) {
    this.backend = backend;
    this.accounts = accounts;
    this.passwords = passwords;
    this.tokens = tokens;
  }

  ServerServiceDefinition define() {
    var service = ServerServiceDefinition.builder(AuthGrpc.SERVICE_NAME)
        .addMethod(Unary.method(AuthGrpc.getAuthEnableMethod(), _ -> change(new AuthCommand.Enable(secret()))
            .thenApply(header -> AuthEnableResponse.newBuilder().setHeader(header).build())))
        .addMethod(Unary.method(AuthGrpc.getAuthDisableMethod(), _ -> change(new AuthCommand.Disable())
            .thenApply(header -> AuthDisableResponse.newBuilder().setHeader(header).build())))
        .addMethod(Unary.method(AuthGrpc.getAuthStatusMethod(), _ -> readState(state -> AuthStatusResponse.newBuilder()
            .setHeader(header()).setEnabled(state.enabled()).setAuthRevision(state.revision()).build())))
        .addMethod(Unary.method(AuthGrpc.getAuthenticateMethod(), this::authenticate));
    new Users(this, passwords).addTo(service);
    new Roles(this).addTo(service);
    return service.build();
  }

  /** Replicates the command and returns the response header. */
  CompletableFuture<ResponseHeader> change(AuthCommand command) {
    return backend.proposals().submit(new Command.Auth(command))
        .thenApply(reply -> backend.headers().at(reply.revision()));
  }

  /** Reads users and roles linearizably. */
  <A> CompletableFuture<A> readState(Function<AuthState, A> read) {
    return backend.reads().barrier().thenApply(_ -> read.apply(accounts.current()));
  }

  ResponseHeader header() {
    return backend.headers().at(backend.store().revision());
  }

  private CompletableFuture<AuthenticateResponse> authenticate(AuthenticateRequest request) {
    return verify(request).thenApply(user ->
        AuthenticateResponse.newBuilder().setHeader(header()).setToken(tokens.issue(accounts.current(), user)).build());
  }

  /** Returns the user with that name and password; fails with etcd's error if there is none. */
  CompletableFuture<User> verify(AuthenticateRequest request) {
    return readState(state -> user(state, request)).thenCompose(user -> passwords
        .matches(request.getPassword(), user.passwordHash())
        .thenApply(matches -> {
          if (!matches) {
            throw EtcdError.AUTH_FAILED.exception();
          }
          return user;
        }));
  }

  private static User user(AuthState state, AuthenticateRequest request) {
    if (!state.enabled()) {
      throw EtcdError.AUTH_NOT_ENABLED.exception();
    }
    User user = state.users().get(request.getName());
    if (user == null) {
      throw EtcdError.AUTH_FAILED.exception();
    }
    if (user.passwordHash().isEmpty()) {
      throw Status.UNKNOWN
          .withDescription("auth: authentication failed, password was given for no password user")
          .asRuntimeException();
    }
    return user;
  }

  private Bytes secret() {
    byte[] secret = new byte[SECRET_BYTES];
    random.nextBytes(secret);
    return Bytes.wrap(secret);
  }
}
