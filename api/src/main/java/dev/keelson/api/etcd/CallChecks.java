package dev.keelson.api.etcd;

import dev.keelson.api.etcd.auth.Auth;
import dev.keelson.api.etcd.call.LeaderRequired;
import dev.keelson.api.etcd.call.LearnerLimits;
import dev.keelson.api.etcd.call.RecoveryRequired;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The checks that run before a call reaches its service.
 *
 * @param isLearner whether this member has no vote
 */
record CallChecks(Auth auth, BooleanSupplier isLearner, RecoveryRequired recovery) {
  /** Adds the authentication and recovery checks, which also apply to calls from within the process. */
  List<ServerServiceDefinition> withAuthChecks(Stream<ServerServiceDefinition> services) {
    return services.map(service -> ServerInterceptors.intercept(service, auth.interceptor(), recovery)).toList();
  }

  /** Adds the checks that apply only to remote calls. The last interceptor runs first. */
  List<ServerServiceDefinition> withRemoteChecks(
      Stream<ServerServiceDefinition> services, BooleanSupplier leaderKnown) {
    var learner = new LearnerLimits(isLearner);
    var leader = new LeaderRequired(leaderKnown);
    return services.map(service -> ServerInterceptors.intercept(service, leader, learner)).toList();
  }
}
