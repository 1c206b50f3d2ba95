package dev.keelson.api.etcd.auth;

import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.call.PermittedCall;
import dev.keelson.api.etcd.call.Reads;
import dev.keelson.api.etcd.call.Unary;
import dev.keelson.api.etcd.lease.RenewalCheck;
import dev.keelson.api.etcd.metrics.GoCode;
import dev.keelson.api.etcd.watch.WatchAuthorizer;
import dev.keelson.api.proto.election.ElectionGrpc;
import dev.keelson.api.proto.etcd.AuthGrpc;
import dev.keelson.api.proto.etcd.LeaseKeepAliveRequest;
import dev.keelson.api.proto.etcd.MaintenanceGrpc;
import dev.keelson.api.proto.etcd.SnapshotRequest;
import dev.keelson.api.proto.etcd.WatchGrpc;
import dev.keelson.api.proto.health.HealthGrpc;
import dev.keelson.api.proto.lock.LockGrpc;
import dev.keelson.store.Store;
import dev.keelson.store.auth.Permission;
import dev.keelson.store.model.KeyRange;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Authenticates every call while authentication is enabled, and applies the {@link RemoteGuard}. Thread-safe. */
public final class AuthInterceptor implements ServerInterceptor, WatchAuthorizer, RenewalCheck {
  /**
   * Services that need no check here. Locks and elections consist of inner calls, which are checked for the same
   * caller. Health needs no permission.
   */
  private static final Set<String> EXEMPT_SERVICES = Set.of(
      LockGrpc.SERVICE_NAME, ElectionGrpc.SERVICE_NAME, HealthGrpc.SERVICE_NAME);

  private static final Set<String> EXEMPT_METHODS = Set.of(
      AuthGrpc.getAuthenticateMethod().getFullMethodName(), AuthGrpc.getAuthStatusMethod().getFullMethodName());

  private final Accounts accounts;
  private final Authenticator identification;
  private final PermissionRules rules;
  private final Reads reads;
  private final RemoteGuard remoteGuard;
  private final StaleCalls stale;

  AuthInterceptor(Accounts accounts, Authenticator identification, Store store, Reads reads, RemoteGuard remoteGuard,
      StaleCalls stale) {
    this.accounts = accounts;
    this.identification = identification;
    this.rules = new PermissionRules(store, reads);
    this.reads = reads;
    this.remoteGuard = remoteGuard;
    this.stale = stale;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    var listener = startAuthenticated(call, headers, next);
    return isWatch(call) && remoteGuard.restricts(call.getAttributes())
        ? new ReservedWatches<>(call, listener, remoteGuard) : listener;
  }

  private static boolean isWatch(ServerCall<?, ?> call) {
    return WatchGrpc.SERVICE_NAME.equals(call.getMethodDescriptor().getServiceName());
  }

  private <Q, A> ServerCall.Listener<Q> startAuthenticated(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    var method = call.getMethodDescriptor();
    if (method.getType() == MethodDescriptor.MethodType.BIDI_STREAMING) {
      return stream(call, headers, next);
    }
    if (isExempt(method)
        || (stale.catchUp().isCurrent() && !accounts.current().enabled()
            && !remoteGuard.restricts(call.getAttributes()))) {
      return next.startCall(call, headers);
    }
    var connection = call.getAttributes();
    var inner = method.getFullMethodName().equals(MaintenanceGrpc.getSnapshotMethod().getFullMethodName())
        ? StaleCalls.snapshot(call, checkAgain(headers, connection)) : call;
    return new PermittedCall<>(call, next.startCall(inner, headers), request -> check(request, headers, connection));
  }

  /** Repeats the check only if the accounts have changed, since a token may expire during a large snapshot. */
  private Supplier<CompletableFuture<Void>> checkAgain(Metadata headers, Attributes connection) {
    var admitted = accounts.current();
    return () -> accounts.current().equals(admitted)
        ? CompletableFuture.allOf() : checkPermission(SnapshotRequest.getDefaultInstance(), headers, connection);
  }

  private <Q, A> ServerCall.Listener<Q> stream(ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    if (stale.catchUp().hasData() && !(accounts.current().enabled()
        && identification.caller(headers, call.getAttributes()) instanceof Caller.NeedsCatchUp)) {
      return startStream(call, headers, next);
    }
    var deferred = new DeferredListener<>(call);
    var _ = stale.catchUp().confirm().whenComplete((_, failure) -> {
      if (stale.catchUp().hasData()) {
        deferred.begin(() -> startStream(call, headers, next));
      } else {
        call.close(Errors.status(failure), new Metadata());
      }
    });
    return deferred;
  }

  private <Q, A> ServerCall.Listener<Q> startStream(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    if (isWatch(call)) { // sends its refusals within the stream
      return next.startCall(stale.watch(call, accounts), headers);
    }
    return accounts.current().enabled() ? startIfAuthenticated(call, headers, next) : next.startCall(call, headers);
  }

  /** A stream cannot get a new token, so it keeps its user when the token expires. Permissions are the current ones. */
  @Override
  public Function<LeaseKeepAliveRequest, CompletableFuture<Void>> forRenewals(Metadata headers, Attributes connection) {
    if (accounts.current().enabled()
        && identification.caller(headers, connection) instanceof Caller.Authenticated opener) {
      return request -> guarded(request, connection,
          () -> accounts.current().enabled() ? checkPermission(request, opener) : CompletableFuture.allOf());
    }
    return request -> check(request, headers, connection);
  }

  private CompletableFuture<Void> check(Object request, Metadata headers, Attributes connection) {
    return stale.await(request)
        .thenCompose(_ -> guarded(request, connection, () -> checkPermission(request, headers, connection)));
  }

  private CompletableFuture<Void> guarded(
      Object request, Attributes connection, Supplier<CompletableFuture<Void>> next) {
    return remoteGuard.restricts(connection)
        ? remoteGuard.check(request, connection).thenCompose(_ -> next.get()) : next.get();
  }

  private static boolean isExempt(MethodDescriptor<?, ?> method) {
    return EXEMPT_SERVICES.contains(String.valueOf(method.getServiceName()))
        || EXEMPT_METHODS.contains(method.getFullMethodName());
  }

  /** Starts a stream for any authenticated user. Its service checks each request separately. */
  private <Q, A> ServerCall.Listener<Q> startIfAuthenticated(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    Optional<EtcdError> refusal = refusal(identification.caller(headers, call.getAttributes()));
    if (refusal.isEmpty()) {
      return next.startCall(call, headers);
    }
    call.close(refusal.get().status(), new Metadata());
    return new ServerCall.Listener<>() {};
  }

  private static Optional<EtcdError> refusal(Caller caller) {
    return switch (caller) {
      case Caller.Authenticated _ -> Optional.empty();
      case Caller.Rejected(EtcdError why) -> Optional.of(why);
      case Caller.NeedsCatchUp _ -> Optional.of(EtcdError.INVALID_AUTH_TOKEN);
    };
  }

  private CompletableFuture<Void> checkPermission(Object request, Metadata headers, Attributes connection) {
    if (!accounts.current().enabled()) {
      return CompletableFuture.completedFuture(null);
    }
    return switch (identification.caller(headers, connection)) {
      case Caller.NeedsCatchUp _ -> reads.barrier()
          .thenCompose(_ -> checkPermission(request, identification.caller(headers, connection)));
      case Caller known -> checkPermission(request, known);
    };
  }

  private CompletableFuture<Void> checkPermission(Object request, Caller caller) {
    if (!(caller instanceof Caller.Authenticated(String user))) {
      return Unary.refused(refusal(caller).orElse(EtcdError.PERMISSION_DENIED));
    }
    return rules.permit(accounts.current(), user, request).thenAccept(permitted -> {
      if (!permitted) {
        throw EtcdError.PERMISSION_DENIED.exception();
      }
    });
  }

  /** Returns the check for watch ranges. Refusals use Go's format of a gRPC status, which clients match against. */
  @Override
  public Function<KeyRange, Optional<String>> of(Metadata headers, Attributes connection) {
    return range -> {
      if (remoteGuard.restricts(connection) && remoteGuard.isReserved(range)) {
        return Optional.of(goErrorText(RemoteGuard.REFUSED));
      }
      if (!accounts.current().enabled()) {
        return Optional.empty();
      }
      Caller caller = identification.caller(headers, connection);
      if (caller instanceof Caller.Authenticated(String user)) {
        return accounts.current().permits(user, Permission.Kind.READ, range)
            ? Optional.empty()
            : Optional.of(goErrorText(EtcdError.PERMISSION_DENIED));
      }
      return refusal(caller).map(AuthInterceptor::goErrorText);
    };
  }

  private static String goErrorText(EtcdError error) {
    return goErrorText(error.status());
  }

  private static String goErrorText(Status status) {
    return "rpc error: code = " + GoCode.name(status.getCode()) + " desc = " + status.getDescription();
  }
}
