package dev.keelson.api.etcd.call;

import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.proto.etcd.MaintenanceGrpc;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.StatusRequest;
import dev.keelson.api.proto.health.HealthGrpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Rejects calls that a learner does not serve: it only reports its own status and data. */
public final class LearnerLimits implements ServerInterceptor {
  private final BooleanSupplier isLearner;

  /** @param isLearner whether this member is a learner now */
  public LearnerLimits(BooleanSupplier isLearner) {
    this.isLearner = isLearner;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    var method = call.getMethodDescriptor();
    if (!isLearner.getAsBoolean() || HealthGrpc.SERVICE_NAME.equals(method.getServiceName())
        || method.getFullMethodName().equals(MaintenanceGrpc.getSnapshotMethod().getFullMethodName())) {
      return next.startCall(call, headers);
    }
    if (method.getType() != MethodType.UNARY) {
      call.close(EtcdError.NOT_FOR_LEARNERS.status(), new Metadata());
      return new ServerCall.Listener<>() {};
    }
    return new PermittedCall<>(call, next.startCall(call, headers), request -> isServed(request)
        ? CompletableFuture.completedFuture(null)
        : Unary.refused(EtcdError.NOT_FOR_LEARNERS));
  }

  private static boolean isServed(Object request) {
    return request instanceof StatusRequest || (request instanceof RangeRequest range && range.getSerializable());
  }
}
